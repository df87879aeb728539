/** An invalid flag or file. Reported in one line, without a stack trace, and with exit code 2. */
export class UsageError extends Error {}

/**
 * A parser throws this error to say what is wrong with a value. The message is printed after "expected", and must not
 * quote the value.
 */
export class InvalidValueError extends Error {}
