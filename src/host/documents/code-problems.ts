/** Classifies the problems of a scenario whose protocol is user code. */
import type { Problem } from '../../base/problem';

export function isCodeFile(path: string): boolean {
  return /\.[jt]s$/.test(path);
}

/** Whether the problem is an error in the code. Its location there is `inFile`. */
export function isInCode(problem: Problem): problem is Problem & Required<Pick<Problem, 'inFile'>> {
  return problem.inFile !== undefined && isCodeFile(problem.inFile.file);
}

/** Whether the problem is that the code may not run. */
export function isNotTrusted({ code }: Problem): boolean {
  return code === 'not-trusted';
}

export function isCodeProblem(problem: Problem): boolean {
  return isInCode(problem) || isNotTrusted(problem);
}
