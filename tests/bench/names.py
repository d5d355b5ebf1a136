"""names: do two agencies that write one person differently find each other, and how often do strangers meet by chance?

All people are invented: given names and syllables are combined at random. The ways of writing them follow the usual romanisations,
and know nothing of the product's rules."""
import datetime
import os
import random
import subprocess
from typing import Any, Callable, NamedTuple

Ways = list[list[str]]  # for each word of a name, the ways to write it; the same position is the same convention

# Cyrillic letters as English, German and French papers and the machine-readable zone of passports write them.
CYRILLIC = {"в": "v w v v", "ж": "zh sch j zh", "з": "z s z z", "й": "y j ï i", "у": "u u ou u", "х": "kh ch kh kh",
            "ц": "ts z ts ts", "ч": "ch tsch tch ch", "ш": "sh sch ch sh", "щ": "shch schtsch chtch shch", "ы": "y y y y",
            "ю": "yu ju iou iu", "я": "ya ja ia ia", "ё": "yo jo io e", "ь": "   ",
            **{letter: " ".join(latin * 4) for letter, latin in zip("абгдеиклмнопрстф", "abgdeiklmnoprstf")}}
RUSSIAN = "александр алексей андрей борис василий виктор дмитрий евгений игорь илья максим михаил николай олег павел пётр " \
          "роман сергей фёдор юрий яков".split()
RUSSIAN_PARTS = "бор вол гор дуб жук зай кож крас лыс мух нов пуш род сыч тих фед хол цвет чер шум щер юш яр".split(), \
    ["", "ан", "ач", "ик", "ил", "ун", "яш", "ец", "ух"], ["ов", "ев", "ин", "ский", "енко"]
# Arabic script, then English, French, German and Turkish or Persian usage.
ARABIC = [words.split("/") for words in (
    "محمد/Muhammad/Mohamed/Mohammed/Mehmet", "أحمد/Ahmad/Ahmed/Achmed/Ahmet", "يوسف/Yusuf/Youssef/Jussuf/Yousof",
    "خالد/Khalid/Khaled/Chalid/Halit", "حسين/Husayn/Hocine/Hussein/Hüseyin", "عمر/Umar/Omar/Omar/Ömer",
    "جمال/Jamal/Djamel/Dschamal/Cemal", "طارق/Tariq/Tarek/Tarik/Tarık", "وليد/Walid/Oualid/Walid/Velid",
    "رشيد/Rashid/Rachid/Raschid/Reşit", "قاسم/Qasim/Kacem/Kassem/Ghasem", "عثمان/Uthman/Othmane/Osman/Osman",
    "عبد الرحمن/Abd al-Rahman/Abderrahmane/Abdul Rahman/Abdurrahman", "عبد الله/Abdullah/Abdallah/Abdulla/Abdollah",
    "إبراهيم/Ibrahim/Brahim/Ibrahim/Ebrahim", "مصطفى/Mustafa/Mustapha/Mustafa/Mostafa", "فاطمة/Fatimah/Fatima/Fatima/Fatma",
    "خديجة/Khadijah/Khadidja/Chadidscha/Hatice", "زينب/Zaynab/Zineb/Seinab/Zeynep",
    "سليمان/Sulayman/Slimane/Suleiman/Süleyman", "منصور/Mansur/Mansour/Mansur/Mansoor", "ناصر/Nasir/Nacer/Nasser/Naser",
    "شريف/Sharif/Chérif/Scharif/Şerif", "كريم/Karim/Karim/Karim/Kerim", "صالح/Salih/Salah/Saleh/Salih",
    "رضا/Rida/Réda/Rida/Reza")]
# Characters, Pinyin and Wade-Giles.
CHINESE = [words.split("/") for words in (
    "王/wang/wang 李/li/li 张/zhang/chang 刘/liu/liu 陈/chen/ch'en 杨/yang/yang 黄/huang/huang 赵/zhao/chao 周/zhou/chou 徐/xu/hsü "
    "孙/sun/sun 郭/guo/kuo 林/lin/lin 高/gao/kao 明/ming/ming 建/jian/chien 国/guo/kuo 华/hua/hua 平/ping/p'ing 志/zhi/chih 文/wen/wen "
    "东/dong/tung 小/xiao/hsiao 强/qiang/ch'iang 美/mei/mei 德/de/te 春/chun/ch'un 荣/rong/jung").split()]
CHINESE_FAMILIES = 14  # the first ones are family names
WESTERN = "Anna Björn Chloé Dieter Élise François Günther Helena Inés Jürgen Katarzyna Łukasz Marta Niels Øystein Paolo " \
          "Renée Søren Tomáš Ursula Václav Zoë".split()
WESTERN_PARTS = "Alt Bär Dorn Eich Falk Grün Hof Kühl Lind Mohr Nord Rös Stein Thal Vogt Weiß Zell".split(), \
    ["", "en", "er", "el", "ing"], "bach berg dorf feld haus mann möller ner ski ström".split()
SPELLED_OUT = str.maketrans({"ä": "ae", "ö": "oe", "ü": "ue", "ß": "ss", "ø": "oe", "Ø": "Oe", "Ł": "L", "é": "e", "É": "E",
                             "ç": "c", "á": "a", "š": "s", "ë": "e"})


def russian(chance: random.Random) -> Ways:
    words = [chance.choice(RUSSIAN), chance.choice(RUSSIAN[:4]).rstrip("й") + "ович", "".join(map(chance.choice, RUSSIAN_PARTS))]
    return [[word] + ["".join(CYRILLIC[letter].split(" ")[way] for letter in word) for way in range(4)] for word in words]


def arabic(chance: random.Random) -> Ways:
    given, father, family = chance.sample(ARABIC, 3)
    articles = ["ال", "al-", "El ", "Al", ""] if " " not in family[0] and chance.random() < 0.5 else [""] * 5
    return [given, father, [article + (way.lower() if article == "Al" else way) for article, way in zip(articles, family)]]


def chinese(chance: random.Random) -> Ways:
    family, first, second = chance.choice(CHINESE[:CHINESE_FAMILIES]), *chance.sample(CHINESE[CHINESE_FAMILIES:], 2)
    return [family + [family[1]], [joint.join((first[way], second[way])) for way, joint in ((0, ""), (1, ""), (2, "-"), (1, " "))]]


def western(chance: random.Random) -> Ways:
    words = chance.sample(WESTERN, 2) + ["".join(map(chance.choice, WESTERN_PARTS))]
    return [[word, word.translate(SPELLED_OUT)] for word in words]


ORIGINS: dict[str, Callable[[random.Random], Ways]] = {
    "Russian": russian, "Arabic": arabic, "Chinese": chinese, "European": western}


def written(chance: random.Random, ways: Ways, way: int) -> str:
    """Half of the records lack the middle name, a third have the last word first, and one in twenty has a typing error."""
    words = [word[way][0].upper() + word[way][1:] for word in ways]
    if len(words) == 3 and chance.random() < 0.5:
        del words[1]
    if "\u4e00" <= words[0][0] <= "\u9fff":
        return "".join(words)
    text = words[-1] + ", " + " ".join(words[:-1]) if chance.random() < 1 / 3 else " ".join(words)
    if chance.random() < 0.05:
        at = chance.choice([at for at in range(1, len(text)) if text[at].isalpha()])
        text = text[:at] + text[at + 1:]
    return text


class Person(NamedTuple):
    origin: str
    listed: str  # as the holder of the list writes name and date of birth
    asked: str  # as another agency does, by another convention


def people(chance: random.Random, count: int) -> list[Person]:
    made = []
    for _ in range(count):
        origin = chance.choice(list(ORIGINS))
        ways = ORIGINS[origin](chance)
        born = datetime.date(1950, 1, 1) + datetime.timedelta(chance.randrange(55 * 365))
        listed, asked = ("%s %s" % (written(chance, ways, way), born) for way in chance.sample(range(len(ways[0])), 2))
        made.append(Person(origin, listed, asked))
    return made


def keys_of(build: str, texts: list[str], grade: str) -> list[set[str]]:
    done = subprocess.run([os.path.join(build, "tests/bench/bench_names")], input="\n".join(texts) + "\n", capture_output=True,
                          encoding="utf-8", check=True)
    return [{key for key in line.split("\t") if key.startswith(grade)} for line in done.stdout.splitlines()]


def figure(bench: Any, size: int) -> None:
    chance = random.Random(1)
    listed, strangers = people(chance, size), people(chance, size // 10)
    pairs = listed[:size // 10]
    for grade, called in (("name-and-date", "date"), ("name-and-year", "year")):
        held = keys_of(bench.build, [person.listed for person in listed], grade)
        everybody = set().union(*held)
        met = sum(bool(keys & everybody) for keys in keys_of(bench.build, [person.asked for person in strangers], grade))
        bench.table.add("strangers who meet one of %d listed people by name and %s of birth" % (size, called), "%",
                        [100 * met / len(strangers)])
        if called == "year":
            continue
        bench.table.add("keys for a listed person, with the date of birth", "", [sum(map(len, held)) / size])
        found = [bool(own & other) for own, other in zip(held, keys_of(bench.build, [person.asked for person in pairs], grade))]
        bench.table.add("differently written names found with the date of birth", "%", [100 * sum(found) / len(found)])
        for origin in ORIGINS:
            part = [hit for hit, person in zip(found, pairs) if person.origin == origin]
            bench.table.add("  of these, %s names" % origin, "%", [100 * sum(part) / len(part)])
