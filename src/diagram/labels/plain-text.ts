/** Formats untrusted names, texts and values for display on one line. */
export { shortText, truncatedLine as shortString } from '../../base/text';
