/** Reading and writing files safely: locks, links in shared folders, compression. */
export { compressedFor, decompressed } from "./compression.ts";
export { bzip2, type Decompressor, lz4, lzma, lzo2 } from "./decompressors.ts";
export { disk, writeAtomic, writeKeepingAccess } from "./disk.ts";
export { type Attributes, attributesOf, setAttributes } from "./extended-attributes.ts";
export { FileLockedError, lockForReading, withFileLock } from "./file-lock.ts";
export {
  APPEND,
  inClusterFolder,
  NotRegularError,
  openToAppend,
  openToRead,
  readRegular,
  withDescriptor,
} from "./regular-file.ts";
