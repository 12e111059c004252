#include "platform/storage/migrator.h"

const int mdash::schemaRelease = 6;
