"""Cryptographic hashes. A hash object keeps its input, which makes it plain data that a checkpoint can copy."""

class _Hash:
    _unsupported = "block_size"

    def __init__(self, name, data, size=0):
        self.name, self._size, self._chunks = name, size, []
        self.update(data)

    def update(self, data):
        if not isinstance(data, bytes):
            if isinstance(data, str):
                raise TypeError("Strings must be encoded before hashing")
            raise TypeError("object supporting the buffer API required")
        self._chunks.append(data)

    def digest(self): return _digest(self.name, self._chunks, self._size)
    def hexdigest(self): return _hex(self.digest())
    def copy(self): return copy.deepcopy(self)
    @property
    def digest_size(self): return len(self.digest())

def _blake2(name, data, size, limit):
    if not 1 <= size <= limit:
        raise ValueError(f"digest_size must be between 1 and {limit} bytes")
    return _Hash(name, data, size)

def md5(data=b"", *, usedforsecurity=True): return _Hash("md5", data)
def sha1(data=b"", *, usedforsecurity=True): return _Hash("sha1", data)
def sha224(data=b"", *, usedforsecurity=True): return _Hash("sha224", data)
def sha256(data=b"", *, usedforsecurity=True): return _Hash("sha256", data)
def sha384(data=b"", *, usedforsecurity=True): return _Hash("sha384", data)
def sha512(data=b"", *, usedforsecurity=True): return _Hash("sha512", data)
def blake2b(data=b"", *, digest_size=64, usedforsecurity=True): return _blake2("blake2b", data, digest_size, 64)
def blake2s(data=b"", *, digest_size=32, usedforsecurity=True): return _blake2("blake2s", data, digest_size, 32)
def new(name, data=b"", **options): return getattr(hashlib, name.lower())(data, **options)
