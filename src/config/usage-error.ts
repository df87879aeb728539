/** An invalid flag or file. Reported in one line, without a stack trace, and with exit code 2. */
export class UsageError extends Error {}

/** A parser throws it if it can name what is wrong with a value. The message follows "expected", and quotes nothing. */
export class Mistake extends Error {}
