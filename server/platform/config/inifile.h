#pragma once

#include "base/error.h"

#include <QString>

#include <vector>

namespace mdash {

/// One `key = value` line. The section of keys before the first `[section]` is "DEFAULT".
struct IniEntry
{
    QString section;
    QString key;
    QString value;
    int line = 0;
    QStringList comments; // the comment lines right above, without their mark
    int lastLine = 0;
    bool isCut = false; // a `#` or `;` inside or at the start of a word ended the value, which its author may not have meant
    bool wasQuoted = false; // a pair of quotes around the whole value was removed
};

/// Reads an ini file: `;` and `#` begin comments, a value with one of them stands in triple
/// quotes ("""…""") or backticks, which may span lines; a backslash at the end of a line joins the next one; a key ends at the
/// first `=` or `:`. Fails with InvalidInput that names the line and what was expected.
[[nodiscard]] Result<std::vector<IniEntry>> parseIni(const QString &text);

} // namespace mdash
