"""Checksums. Compression is not supported."""

def crc32(data, value=0): return _zlib_checksum("crc32", data, value)
def adler32(data, value=1): return _zlib_checksum("adler32", data, value)
