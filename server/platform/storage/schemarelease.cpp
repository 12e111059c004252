#include "platform/storage/migrator.h"

// Alone in its file, so that a test program can be linked with another release; see tests/support/nextrelease.
const int mdash::schemaRelease = 5;
