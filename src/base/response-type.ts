/** The type of a response in a user's protocol is the type of its request with this suffix. */
export const RESPONSE_SUFFIX = 'Reply';
