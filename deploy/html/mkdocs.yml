# The manual as pages that work from a disk and from the console, without a network: `make html`. pages.py makes the menu from INDEX.md.
site_name: Comity manual
docs_dir: ../manual
use_directory_urls: false
theme:
  name: material
  font: false # they would come from another host
  features: [content.code.copy, navigation.footer]
extra:
  generator: false
extra_css: [blocks.css]
plugins: [search]
hooks: [pages.py]
markdown_extensions:
  - toc:
      permalink: true
