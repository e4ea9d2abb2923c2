// @ts-check
// Builds errors with the codes, properties and messages of Node.js.

import { builtin } from "./bundles.js";
import { limit } from "./limits.js";

/** @type {Record<string, [errno: number, description: string]>} */
const SYSTEM_ERRORS = {
  EPERM: [-1, "operation not permitted"],
  ENOENT: [-2, "no such file or directory"],
  ESRCH: [-3, "no such process"],
  EIO: [-5, "i/o error"],
  EBADF: [-9, "bad file descriptor"],
  EACCES: [-13, "permission denied"],
  EBUSY: [-16, "resource busy or locked"],
  EEXIST: [-17, "file already exists"],
  EXDEV: [-18, "cross-device link not permitted"],
  ENOTDIR: [-20, "not a directory"],
  EISDIR: [-21, "illegal operation on a directory"],
  EINVAL: [-22, "invalid argument"],
  ENOSPC: [-28, "no space left on device"],
  EROFS: [-30, "read-only file system"],
  EPIPE: [-32, "broken pipe"],
  ENOTEMPTY: [-39, "directory not empty"],
  ELOOP: [-40, "too many symbolic links encountered"],
  EPROTO: [-71, "protocol error"],
  EADDRINUSE: [-98, "address already in use"],
  EADDRNOTAVAIL: [-99, "address not available"],
  ECONNRESET: [-104, "connection reset by peer"],
  ETIMEDOUT: [-110, "connection timed out"],
  ECONNREFUSED: [-111, "connection refused"],
  EHOSTUNREACH: [-113, "host is unreachable"],
  EAI_AGAIN: [-3001, "temporary failure"],
  ENOTFOUND: [-3008, "unknown node or service"],
};

/** @type {Record<string, string>} */
const TLS_ERRORS = {
  DEPTH_ZERO_SELF_SIGNED_CERT: "self-signed certificate",
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: "unable to verify the first certificate",
  CERT_HAS_EXPIRED: "certificate has expired",
  CERT_NOT_YET_VALID: "certificate is not yet valid",
  ERR_TLS_CERT_ALTNAME_INVALID: "Hostname/IP does not match certificate's altnames",
  ERR_OSSL_PEM_NO_START_LINE: "error:0480006C:PEM routines::no start line",
};

/** @type {Record<string, string>} The codes with which the runtime enforces its own limits. */
const LIMITS = {
  EMSGSIZE: "writes of more than 1 MiB",
  EFBIG: "writes of more than 1 MiB",
  EMFILE: "more than 256 connections in a process",
  EDQUOT: "more than 32 MiB of files",
};

/**
 * The error for a failed host call.
 * @param {string} code
 * @param {string} syscall
 * @param {{path?: string, dest?: string, address?: string, port?: number, hostname?: string}} [subject]
 * @returns {Error}
 */
export function systemError(code, syscall, subject = {}) {
  if (code in LIMITS) return limit(LIMITS[code]);
  if (code in TLS_ERRORS) return Object.assign(new Error(TLS_ERRORS[code]), { code });

  const [errno, description] = SYSTEM_ERRORS[code] ?? [undefined, "unknown error"];
  const { path, dest, address, port, hostname } = subject;
  let message = `${syscall} ${code}`;
  if ("path" in subject) {
    message = `${code}: ${description}, ${syscall}`;
    if (path !== undefined) message += ` '${path}'`;
    if (dest !== undefined) message += ` -> '${dest}'`;
  } else if (syscall === "listen") message += `: ${description} ${address}:${port}`;
  else if (hostname) message += ` ${hostname}`;
  else if (address) message += ` ${address}:${port}`;

  return Object.assign(new Error(message), { errno, code, syscall }, subject);
}

/**
 * An error of Node.js itself, whose stack shows the code after the name.
 * @param {string} code
 * @param {string} message
 * @param {ErrorConstructor} [Type]
 */
export function codedError(code, message, Type = Error) {
  const error = new Type(message);
  error.stack = String(error.stack).replace(error.name, `${error.name} [${code}]`);
  return Object.assign(error, { code });
}

/**
 * @param {string} argument
 * @param {string} expected
 * @param {any} value
 */
export function invalidType(argument, expected, value) {
  let received;
  if (value === undefined || value === null) received = String(value);
  else if (typeof value === "object") received = `an instance of ${value.constructor?.name}`;
  else received = `type ${typeof value} (${builtin("util").inspect(value)})`;
  return codedError(
    "ERR_INVALID_ARG_TYPE",
    `The "${argument}" argument must be of type ${expected}. Received ${received}`,
    TypeError,
  );
}

/** @param {AbortSignal} signal */
export function abortError(signal) {
  const error = new Error("The operation was aborted", { cause: signal.reason });
  return Object.assign(error, { code: "ABORT_ERR", name: "AbortError" });
}

/**
 * Avoids the error for calling a class without `new`, since older programs write `http.Server(app)`.
 * @template {Function} T
 * @param {T} Class
 * @returns {T}
 */
export function callable(Class) {
  return new Proxy(Class, { apply: (target, _receiver, args) => Reflect.construct(target, args) });
}
