#include "features/datasources/datasources/datasourcetypes.h"

#include "panels/sourcetypes/sourcetype.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString dataSourceTypeName(const QString &id)
{
    const SourceType &type = sourceTypeOf(id.toStdString());
    return type.id.empty() ? id : type.name;
}

QString canonicalSourceType(const QString &written)
{
    const QString id = written.trimmed().toLower();
    return sourceTypeOf(id.toStdString()).id.empty() ? written : id;
}

QString dataSourceLogo(const QString &)
{
    return u"public/img/datasource.svg"_s;
}

} // namespace mdash
