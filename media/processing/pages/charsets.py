"""Finds the charset of a page whose HTTP header and meta tags do not declare one."""

import re

import chardet
import webencodings

_PROLOG = re.compile(rb"""\s*<\?xml\s[^>]*?encoding\s*=\s*["']([\w.:-]+)""")
_PROLOG_BYTES = 1024
_ISO_2022_JP_ESCAPE = b"\x1b$B"  # identifies this charset, which otherwise looks like ASCII
# No multibyte character of the candidates contains one of these bytes.
_DELIMITERS = re.compile(rb'[<>"\n]+')
_SAMPLE_BYTES = 10_000

# Maps chardet's names of the web's usual charsets to the names that browsers use.
_CANDIDATES = {
    **{f"cp{number}": f"windows-{number}" for number in (874, *range(1250, 1258))},
    "iso8859-2": "iso-8859-2",
    "koi8-r": "koi8-r",
    "cp932": "shift_jis",
    "euc_jis_2004": "euc-jp",
    "gb18030": "gb18030",
    "big5hkscs": "big5",
    "cp949": "euc-kr",
}


def look_up_declared(label: str) -> webencodings.Encoding | None:
    """Returns the encoding for a label that the page itself declares.

    A declared UTF-16 is treated as UTF-8, because the declaration was readable as ASCII.
    """
    encoding = webencodings.lookup(label)
    return webencodings.UTF8 if encoding and encoding.name.startswith("utf-") else encoding


def find_undeclared(data: bytes) -> webencodings.Encoding:
    """Returns the encoding of the XML prolog, or else detects it. The fallback is UTF-8."""
    prolog = _PROLOG.match(data, 0, _PROLOG_BYTES)
    if prolog and (encoding := look_up_declared(prolog[1].decode())):
        return encoding
    if data.isascii() and _ISO_2022_JP_ESCAPE in data:
        return webencodings.lookup("iso-2022-jp")
    if _is_mostly_utf8(data):
        return webencodings.UTF8
    detection = chardet.detect(
        _take_sample(data),
        include_encodings=_CANDIDATES,
        compat_names=False,
        no_match_encoding=None,
        empty_input_encoding=None,
    )
    return webencodings.lookup(_CANDIDATES.get(detection["encoding"] or "", "utf-8"))


def _is_mostly_utf8(data: bytes) -> bool:
    valid_text = data.decode(errors="ignore")
    num_invalid_bytes = len(data) - len(valid_text.encode())
    return num_invalid_bytes <= len(valid_text) - len(valid_text.encode("ascii", errors="ignore"))


def _take_sample(data: bytes) -> bytes:
    """Samples the texts that are not ASCII, because plain ASCII would mislead the detector."""
    sample = b""
    for text in _DELIMITERS.split(data):
        if not text.isascii() and len(sample) + len(text) < _SAMPLE_BYTES:
            sample += text + b" "
    return sample
