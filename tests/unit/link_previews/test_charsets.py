"""Pages that name no charset, or a wrong one."""

from pathlib import Path

import pytest

from tests.unit.link_previews.test_pages import read


@pytest.mark.parametrize(
    ("encoding", "title"),
    [
        ("cp1252", "Café"),
        ("cp1252", "Tom\u2019s “Grüße”"),
        ("cp1252", "Informação e educação não são opções"),
        ("cp1250", "Podróż z Łodzi do Gdańska trwa całą noc, więc można się wyspać."),
        ("cp1251", "Ночные поезда. Из Москвы до Петербурга можно доехать за одну ночь."),
        ("shift_jis", "夜行列車の旅"),
        ("euc_jp", "夜行列車の旅"),
        ("big5", "夜間火車旅行"),
        ("koi8_r", "Ночные поезда"),
        ("iso8859_2", "Podróż z Łodzi do Gdańska trwa całą noc, więc można się wyspać."),
        ("gbk", "夜间火车旅行 从北京到上海的卧铺列车是一个很好的选择。"),
    ],
)
def test_a_missing_charset_is_detected(tmp_path: Path, encoding: str, title: str) -> None:
    content = f"<script>{'var a = 1;' * 5000}</script><title>{title}</title>"

    assert read(tmp_path, content.encode(encoding)).title == title


def test_the_xml_prolog_names_the_charset(tmp_path: Path) -> None:
    content = "<?xml version='1.0' encoding='ISO-8859-5'?><title>Привет</title>"

    assert read(tmp_path, content.encode("iso8859_5")).title == "Привет"


@pytest.mark.parametrize(("meta", "header"), [("", "utf-8"), ("<meta charset=utf-8>", "")])
def test_texts_in_a_wrong_charset_are_left_out(tmp_path: Path, meta: str, header: str) -> None:
    content = f"{meta}<title>Café</title><meta name=description content=Grüße>"

    page = read(tmp_path, content.encode("cp1252"), header)

    assert (page.title, page.description) == ("", "")
