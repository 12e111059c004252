#include "platform/config/inifile.h"

#include <QList>
#include <QRegularExpression>
#include <QStringList>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> atLine(int line, const QString &problem)
{
    return fail(ErrorCode::InvalidInput, u"line %1: %2"_s.arg(line).arg(problem));
}

/// Where the comment behind a value begins; its length if there is none.
qsizetype commentIn(const QString &value)
{
    for (qsizetype i = 0; i < value.size(); ++i) {
        if (value[i] == u'\\' && i + 1 < value.size() && (value[i + 1] == u'#' || value[i + 1] == u';'))
            ++i;
        else if (value[i] == u'#' || value[i] == u';')
            return i;
    }
    return value.size();
}

/// The lines of a file one after another, for a value may take several.
class IniLines
{
public:
    explicit IniLines(const QString &text) : m_lines(QStringView(text).split(u'\n')) {}

    [[nodiscard]] bool hasMore() const { return m_taken < m_lines.size(); }
    QStringView take() { return m_lines[m_taken++]; }
    /// Of the line that was taken last, from 1.
    [[nodiscard]] int number() const { return static_cast<int>(m_taken); }

private:
    QList<QStringView> m_lines;
    qsizetype m_taken = 0;
};

/// What stands between @p quote at the begin of @p raw and the next one, which may be lines below.
Result<QString> quoted(const QString &quote, QString raw, IniLines &lines)
{
    const int begin = lines.number();
    qsizetype end = raw.indexOf(quote, quote.size());
    while (end < 0 && lines.hasMore()) {
        const qsizetype searched = raw.size();
        raw += u'\n' + lines.take().toString();
        end = raw.indexOf(quote, searched);
    }
    if (end < 0)
        return atLine(begin, u"expected the closing %1 of the value"_s.arg(quote));
    while (QStringView(raw).mid(end + 1).startsWith(quote)) // the value itself ends with a quote
        ++end;
    return raw.mid(quote.size(), end - quote.size());
}

/// 'a' and "a" mean a; a text that has the quote inside, too, stays as it is.
QString withoutQuotes(const QString &value)
{
    for (const QChar quote : {u'"', u'\''}) {
        if (value.size() >= 2 && value.startsWith(quote) && value.indexOf(quote, 1) == value.size() - 1)
            return value.mid(1, value.size() - 2);
    }
    return value;
}

Result<void> readValue(IniEntry &entry, QString raw, IniLines &lines)
{
    for (const QString &quote : {u"\"\"\""_s, u"`"_s}) {
        if (raw.startsWith(quote))
            return quoted(quote, raw, lines).map([&](const QString &value) { entry.value = value; });
    }
    while (raw.endsWith(u'\\') && commentIn(raw) == raw.size() && lines.hasMore())
        raw = raw.chopped(1) + lines.take().trimmed().toString();
    const qsizetype end = commentIn(raw);
    const qsizetype neighbour = end > 0 ? end - 1 : 1;
    entry.isCut = end < raw.size() && neighbour < raw.size() && !raw[neighbour].isSpace();
    const QString written = raw.left(end).replace(u"\\#"_s, u"#"_s).replace(u"\\;"_s, u";"_s).trimmed();
    entry.value = withoutQuotes(written);
    entry.wasQuoted = entry.value != written;
    return {};
}

} // namespace

Result<std::vector<IniEntry>> parseIni(const QString &text)
{
    std::vector<IniEntry> entries;
    QString section = u"DEFAULT"_s;
    QStringList comments;
    for (IniLines lines(text); lines.hasMore();) {
        const QString line = lines.take().trimmed().toString();
        if (line.isEmpty()) {
            comments.clear();
        } else if (line.startsWith(u';') || line.startsWith(u'#')) {
            comments.append(line.mid(1).trimmed());
        } else if (line.startsWith(u'[')) {
            if (!line.contains(u']') || line.indexOf(u']') == 1)
                return atLine(lines.number(), u"expected a section such as [server]"_s);
            section = line.mid(1, line.indexOf(u']') - 1).trimmed();
            comments.clear();
        } else {
            static const QRegularExpression separator(u"[=:]"_s);
            const qsizetype end = line.indexOf(separator);
            if (end <= 0)
                return atLine(lines.number(), u"expected key = value"_s);
            IniEntry entry{section, line.left(end).trimmed(), {}, lines.number(), comments};
            if (auto done = readValue(entry, line.mid(end + 1).trimmed(), lines); !done)
                return tl::unexpected(done.error());
            entry.lastLine = lines.number();
            entries.push_back(std::move(entry));
            comments.clear();
        }
    }
    return entries;
}

} // namespace mdash
