#include "support/sourcepath.h"

#include <QDir>

namespace mdash {

QString sourcePath(QStringView relative)
{
    return QDir(QStringLiteral(MDASH_SOURCE_DIR)).filePath(relative.toString());
}

} // namespace mdash
