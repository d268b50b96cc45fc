# Observed on Linux by `npm run test:real -- --record`. Do not edit.
version: 7.3.0
outcomes:
  list-in-place:
    - "anna replace: unknown"
    - "anna read: apples 100, courgette 150, broccoli 400, sum 700"
  list-rewrite:
    - "anna replace: unknown"
    - "anna read: nothing"
  list-journal:
    - "anna replace: unknown"
    - "anna read: apples 100, pumpkin 200, broccoli 400, sum 700"
  list-log:
    - "anna replace: ok"
    - "anna read: apples 100, courgette 150, broccoli 400, sum 650"
  list-new-file:
    - "anna replace: ok"
    - "anna read: apples 100, courgette 150, broccoli 400, sum 650"
  photos-fresh-names:
    - "camera count: 6"
    - "photos: output/1, output/2"
  photos-same-names:
    - "camera count: 3"
    - "photos: output/p1"
  photos-running-total:
    - "camera count: 6"
    - "photos: output/p1"
  photos-safe:
    - "camera count: 3"
    - "photos: output/p1"
