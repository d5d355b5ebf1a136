"""papers: small documents, mails and archives for the stories, each around a given text."""
import email.message
import io
import tarfile
import zipfile
import zlib

OFFICE = "http://schemas.openxmlformats.org/"


def pdf(*pages, attached=None, padding=b"", catalog=b"", annotation=b"", trailer=b"", extra=(b"", b"")):
    """A page is a text, or None for one with only a picture. `attached` is the content of a file notes.txt in it. The last four
    are entries of these dictionaries, and the entries and content of the stream "5 0 R"."""
    def stream(head, data):
        return b"<<%s/Length %d>>stream\n%s\nendstream" % (head, len(data), data)

    names = b"/Names<</EmbeddedFiles<</Names[(notes.txt)<</Type/Filespec/F(notes.txt)/EF<</F 5 0 R>>>>]>>>>" if attached else b""
    kids = b" ".join(b"%d 0 R" % (7 + 2 * number) for number in range(len(pages)))
    objects = [b"<</Type/Catalog/Pages 2 0 R%s>>" % (names + catalog), b"<</Type/Pages/Kids[%s]/Count %d>>" % (kids, len(pages)),
               b"<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding>>",
               stream(b"/Subtype/Image/Width 1/Height 1/ColorSpace/DeviceGray/BitsPerComponent 8", b"\x80"),
               stream(b"/Filter/FlateDecode", zlib.compress(attached)) if attached else stream(extra[0], extra[1] + padding),
               b"<</Type/OCG/Name(Layer)>>"]
    for page in pages:
        shown = b"99 0 0 99 0 0 cm /P Do" if page is None else b"BT /F 12 Tf 14 TL 50 750 Td %s ET" % b" ".join(
            b"(%s) Tj T*" % line.encode("cp1252") for line in page.splitlines())
        objects.append(b"<</Type/Page/Parent 2 0 R/MediaBox[0 0 600 800]/Contents %d 0 R" % (len(objects) + 2) +
                       (b"/Annots[<</Type/Annot/Rect[0 0 600 300]%s>>]" % annotation if annotation else b"") +
                       b"/Resources<</Font<</F 3 0 R>>/XObject<</P 4 0 R>>>>>>")
        objects.append(stream(b"/Filter/FlateDecode", zlib.compress(shown)))
    out, table = bytearray(b"%PDF-1.4\n"), b"xref\n0 %d\n0000000000 65535 f \n" % (len(objects) + 1)
    for number, each in enumerate(objects, 1):
        table += b"%010d 00000 n \n" % len(out)
        out += b"%d 0 obj\n%s\nendobj\n" % (number, each)
    return bytes(out) + table + b"trailer<</Size %d/Root 1 0 R%s>>\nstartxref\n%d\n%%%%EOF\n" % (
        len(objects) + 1, trailer, len(out))


def pdf_corners(text):
    """PDFs by their names, each with the text in another place beside its page."""
    wide = b"<feff%s>" % text.encode("utf-16-be").hex().encode()
    drawing = b"BT /F 12 Tf 14 TL 50 200 Td %s ET" % b" ".join(b"(%s) Tj T*" % each.encode("cp1252") for each in text.splitlines())
    form, look = b"/Subtype/Form/BBox[0 0 600 300]/Resources<</Font<</F 3 0 R>>>>", b"/Subtype/Stamp/AP<</N 5 0 R>>"
    xml = (b"", b"<x><y>%s</y></x>" % text.encode())
    spans = b"".join(b"<span>&#%d;</span>" % ord(each) for each in text)
    corners = {
        "note": dict(annotation=b"/Subtype/Text/Contents" + wide),
        "rich": dict(annotation=b"/Subtype/Text/RC(<body><p>%s</p></body>)" % spans),
        "field": dict(catalog=b"/AcroForm<</Fields[<</FT/Tx/T(a)/V%s>>]>>" % wide),
        "bookmark": dict(catalog=b"/Outlines<</First<</Parent 1 0 R/Title%s>>>>" % wide),
        "property": dict(trailer=b"/Info<</Remark%s>>" % wide),
        "script": dict(catalog=b"/OpenAction<</S/JavaScript/JS%s>>" % wide),
        "xmp": dict(catalog=b"/Metadata 5 0 R", extra=xml),
        "xfa": dict(catalog=b"/AcroForm<</Fields[]/XFA[(datasets) 5 0 R]>>", extra=xml),
        "associated": dict(catalog=b"/AF[<</F(a.docx)/EF<</F 5 0 R>>>>]", extra=(b"", word(text))),
        "printed": dict(annotation=look + b"/F 36", extra=(form, drawing)),
        "layer": dict(catalog=b"/OCProperties<</OCGs[6 0 R]/D<</OFF[6 0 R]>>>>", annotation=look + b"/OC 6 0 R",
                      extra=(form, drawing))}
    return {name + ".pdf": pdf("Agenda", **entries) for name, entries in corners.items()}


def zipped(files, comment=b""):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.comment = comment
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


def locked(name):
    """A ZIP archive whose one member says that it has a password."""
    archive = bytearray(zipped({name: "TLP:RED\n" * 9}))
    archive[6] |= 1
    archive[archive.index(b"PK\x01\x02") + 8] |= 1
    return bytes(archive)


def tarred(files, compression=""):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:" + compression) as archive:
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
    return packed.getvalue()


def runs(text, pattern):
    """Paragraphs in runs of three characters, as a program for spelling leaves them."""
    return ["".join(pattern % line[at:at + 3] for at in range(0, len(line), 3)) for line in text.splitlines()]


def word(text, **more):
    body = "".join("<w:p>%s</w:p>" % line for line in runs(text, '<w:r><w:t xml:space="preserve">%s</w:t></w:r>'))
    return zipped({"word/document.xml": '<w:document xmlns:w="%swordprocessingml/2006/main"><w:body>%s</w:body></w:document>' %
                   (OFFICE, body), **more})


def drawn(element):
    """A Word document with this element in a drawing."""
    return zipped({"word/document.xml": "<document><p><r><t>Agenda</t><drawing>%s</drawing></r></p></document>" % element})


def slides(text):
    body = "".join("<a:p>%s</a:p>" % line for line in runs(text, '<a:r><a:rPr b="1"/><a:t>%s</a:t></a:r>'))
    return zipped({"[Content_Types].xml": "<Types/>", "ppt/slides/slide1.xml": '<p:sld xmlns:p="p" xmlns:a="a">%s</p:sld>' % body})


def open_document(text):
    body = "".join("<t:p>%s</t:p>" % line.replace(" ", "<t:s/>") for line in runs(text, "<t:span>%s</t:span>"))
    return zipped({"mimetype": "application/vnd.oasis.opendocument.text", "content.xml": '<o xmlns:t="t">%s</o>' % body})


def workbook(text, header=""):
    """The text is in a hidden sheet, and `header` stands above its printed pages."""
    rows = "".join('<row><c t="inlineStr"><is><t>%s</t></is></c></row>' % line for line in text.splitlines())
    return zipped({"xl/workbook.xml": '<workbook xmlns:r="r"><sheets><sheet name="A" state="hidden" r:id="a"/></sheets></workbook>',
                   "xl/_rels/workbook.xml.rels": '<Relationships><Relationship Id="a" Target="worksheets/sheet1.xml" '
                   'Type="%sofficeDocument/2006/relationships/worksheet"/></Relationships>' % OFFICE,
                   "xl/worksheets/sheet1.xml": "<worksheet><sheetData>%s</sheetData><headerFooter><oddHeader>&amp;C&amp;12%s"
                   "</oddHeader></headerFooter></worksheet>" % (rows, header)})


def rich(text):
    escaped = "".join("\\par " if byte == 10 else "\\'%02x" % byte for byte in text.encode("cp1252"))
    return ("{\\rtf1\\ansi\\ansicpg1252{\\fonttbl{\\f0 Arial;}}\\f0 %s}" % escaped).encode()


def mail(text, encoding="base64", attached=None):
    message = email.message.EmailMessage()
    message["From"], message["Subject"] = "Desk", "Monday"
    message.set_content(text, cte=encoding)
    for name, content in (attached or {}).items():
        message.add_attachment(content, maintype="application", subtype="octet-stream", filename=name)
    return message.as_bytes()
