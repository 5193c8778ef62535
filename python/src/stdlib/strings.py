"""`str` and `bytes`. The simplest forms of the common string methods are native."""

class str(_Indexed):
    _native = """format isalnum isalpha isascii isdecimal isdigit isnumeric isspace join lower lstrip replace rstrip
        strip upper"""
    _unsupported = "expandtabs format_map isprintable istitle maketrans swapcase translate"

    def _construct(object="", encoding=None, errors="strict"):
        return str(object) if encoding is None else bytes.decode(object, encoding, errors)

    def __new__(cls, *args): return _new(cls, str(*args))
    def __str__(self): return _str(self)
    def capitalize(self): return self[:1].upper() + self[1:].lower()
    def casefold(self): return self.lower() if self.isascii() else _refuse("str.casefold() outside ASCII")
    def islower(self): return self.lower() == self != self.upper()
    def isupper(self): return self.upper() == self != self.lower()
    def isidentifier(self): return self.replace("_", "a").isalnum() and not self[0].isdigit()
    def ljust(self, width, fill=" "): return self + _padding(self, width, fill)
    def rjust(self, width, fill=" "): return _padding(self, width, fill) + self
    def removeprefix(self, prefix): return self[len(prefix) * self.startswith(_str(prefix)):]
    def removesuffix(self, suffix): return self[:len(self) - len(suffix) * self.endswith(_str(suffix))]
    def count(self, part, start=None, end=None): return self[start:end].count(_str(part))
    def find(self, part, start=None, end=None): return _offset(self, start, self[start:end].find(_str(part)))
    def rfind(self, part, start=None, end=None): return _offset(self, start, self[start:end].rfind(_str(part)))
    def index(self, *args): return _found(self.find(*args))
    def rindex(self, *args): return _found(self.rfind(*args))

    def startswith(self, prefix, start=None, end=None):
        return any(self[start:end].startswith(_str(part)) for part in _as_tuple(prefix))

    def endswith(self, suffix, start=None, end=None):
        return any(self[start:end].endswith(_str(part)) for part in _as_tuple(suffix))

    def title(self):
        return "".join([c.upper() if b.lower() == b.upper() else c.lower() for b, c in zip(" " + self, self)])

    def center(self, width, fill=" "):
        padding = _padding(self, width, fill)
        left = len(padding) // 2 + (len(padding) & width & 1)
        return padding[:left] + self + padding[left:]

    def zfill(self, width):
        signed = self[:1] in ("+", "-")
        return self[:signed] + _padding(self, width, "0") + self[signed:]

    def partition(self, sep):
        head, *tail = self.split(_str(sep), 1)
        return (head, sep, *tail) if tail else (head, "", "")

    def rpartition(self, sep):
        *head, tail = self.rsplit(_str(sep), 1)
        return (*head, sep, tail) if head else ("", "", tail)

    def split(self, sep=None, maxsplit=-1):
        if sep == "":
            raise ValueError("empty separator")
        if sep is not None:
            return _str(self).split(_str(sep), _index(maxsplit))
        words, rest = _str(self).split(), self.lstrip()
        if not 0 <= maxsplit < len(words):
            return words
        for word in words[:maxsplit]:
            rest = rest[len(word):].lstrip()
        return words[:maxsplit] + [rest]

    def rsplit(self, sep=None, maxsplit=-1):
        return [part[::-1] for part in self[::-1].split(sep and sep[::-1], maxsplit)][::-1]

    def splitlines(self, keepends=False):
        if keepends:
            _refuse("str.splitlines(keepends=True)")
        for ending in ("\r\n", *"\r\v\f\x1c\x1d\x1e\x85\u2028\u2029"):
            self = self.replace(ending, "\n")
        return self.removesuffix("\n").split("\n") if self else []

    def encode(self, encoding="utf-8", errors="strict"):
        _check_encoding(encoding, self)
        return _str(self).encode()

def _padding(text, width, fill):
    if len(_str(fill)) != 1:
        raise TypeError("The fill character must be exactly one character long")
    return fill * (_index(width) - len(text))

def _offset(text, start, found): return found + len(text[:start or 0]) if found >= 0 else -1
def _as_tuple(affix): return affix if isinstance(affix, tuple) else (affix,)

def _found(index):
    if index < 0:
        raise ValueError("substring not found")
    return index

def _check_encoding(encoding, text):
    name = _str(encoding).lower().replace("-", "").replace("_", "")
    if name != "utf8" and not (name in ("ascii", "latin1") and text.isascii()):
        _refuse(f"the encoding '{encoding}'", "Use UTF-8")

class bytes(_Indexed, _Final):
    _unsupported = """capitalize center count expandtabs find index isalnum isalpha isdigit islower isspace istitle
        isupper ljust lower lstrip maketrans partition removeprefix removesuffix rfind rindex rjust rpartition rsplit
        rstrip splitlines swapcase title translate upper zfill"""

    def _construct(source=0, encoding=None, errors="strict"):
        if encoding is not None:
            return _str(source).encode(encoding)
        if isinstance(source, str):
            raise TypeError("string argument without an encoding")
        if _lookup(type(source), "__bytes__"):
            return source.__bytes__()
        if isinstance(source, int):
            if source < 0:
                raise ValueError("negative count")
            return b"\0" * source
        values = list(map(_index, source))
        if values and not 0 <= min(values) <= max(values) < 256:
            raise ValueError("bytes must be in range(0, 256)")
        return _from_latin1("".join(map(chr, values)))

    def hex(self, *sep): return _refuse("bytes.hex() with a separator") if sep else _hex(self)
    def isascii(self): return _latin1(self).isascii()
    def join(self, parts): return _from_latin1(_latin1(self).join(map(_latin1, parts)))
    def strip(self, chars=b" \t\n\r\v\f"): return _from_latin1(_latin1(self).strip(_latin1(chars)))
    def startswith(self, prefix, *span): return _latin1(self).startswith(_affixes(prefix), *span)
    def endswith(self, suffix, *span): return _latin1(self).endswith(_affixes(suffix), *span)
    def replace(self, old, new, count=-1): return _from_latin1(_latin1(self).replace(_latin1(old), _latin1(new), count))

    def split(self, sep=None, maxsplit=-1):
        if sep is None:
            _refuse("bytes.split() without a separator")
        return list(map(_from_latin1, _latin1(self).split(_latin1(sep), maxsplit)))

    def decode(self, encoding="utf-8", errors="strict"):
        text = _utf8(self)
        _check_encoding(encoding, self)
        if isinstance(text, str):
            return text
        if errors != "strict":
            _refuse(f"decoding invalid UTF-8 with errors='{errors}'")
        reason = f"invalid {'continuation' if 0xC2 <= self[text] <= 0xF4 else 'start'} byte"
        raise UnicodeDecodeError(f"'utf-8' codec can't decode byte {self[text]:#x} in position {text}: {reason}")

    @staticmethod
    def fromhex(text):
        text = "".join(text.split())
        if len(text) % 2:
            raise ValueError("fromhex() arg must contain an even number of hexadecimal digits")
        return bytes([int(text[at:at + 2], 16) for at in range(0, len(text), 2)])

def _affixes(affix): return tuple(map(_latin1, _as_tuple(affix)))
