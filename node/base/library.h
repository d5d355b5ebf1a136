/* library: large libraries that only one process needs, and loads itself. The Makefile gives each the name of the file that the
   build was made against. */
#ifndef NODE_LIBRARY_H
#define NODE_LIBRARY_H

enum library { LIBRARY_ARCHIVE, LIBRARY_CURL, LIBRARY_GMIME, LIBRARY_PDF, LIBRARY_XML, LIBRARY_YARA };

/* Sets the pointer at `function` to the library's function of this name. False: the library is not installed. */
bool library_find(void *function, enum library library, const char *name);

/* For a list of functions as an X-macro: a struct's members, and the conditions that fill a struct named `loaded`. */
#define LIBRARY_MEMBER(name)         typeof(name) *(name);
#define LIBRARY_FOUND(library, name) library_find(&loaded.name, (library), #name)

#endif
