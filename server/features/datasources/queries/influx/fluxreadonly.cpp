#include "base/asciitext.h"
#include "base/utf8.h"
#include "features/datasources/queries/influx/fluxscanner.h"
#include "features/datasources/queries/influx/influxreadonly.h"
#include "features/datasources/queries/influx/influxtokens.h"

#include <QRegularExpression>

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Packages that choose the address of a request are missing on purpose: a GET is enough to drop a database of InfluxDB 1.
bool isReadingFluxPackage(std::string_view path)
{
    static const QRegularExpression reading(QRegularExpression::anchoredPattern(
        u"array|bitwise|csv|date(/boundaries)?|dict|generate|interpolate|join|json|math|planner|profiler|regexp|runtime|sampledata|strings"
        u"|system|timezone|types|universe|internal/(gen|promql)|influxdata/influxdb/(sample|schema|secrets|tasks|v1)"
        u"|experimental/(aggregate|array|bigtable|bitwise|date/boundaries|dynamic|geo|iox|json|oee|polyline|query|record|table|usage)"
        u"|contrib/(anaisdg/(anomalydetection|statsmodels)|bonitoo-io/hex|jsternberg/(aggregate|influxdb|math|rows)|qxip/hash"
        u"|RohanSreerama5/naiveBayesClassifier|tomhollingworth/events)"_s));
    return fromUtf8(path).contains(reading);
}

/// These have members that read, and members that write.
bool isMixedFluxPackage(std::string_view path)
{
    return path == "experimental" || path == "experimental/prometheus" || path == "influxdata/influxdb" ||
           path == "influxdata/influxdb/monitor";
}

bool isWritingMemberOfMixedPackage(std::string_view name)
{
    return isFluxWriteFunction(name) || name == "scrape" || name == "check" || name == "notify" || name == "write" || name == "log";
}

/// As before the `to` of `auto`. Letters after a digit can be a unit, as in `1hto`, and after a backslash an escape.
bool endsInsideFluxName(std::string_view text)
{
    const auto isLetter = [](char c) { return isWord(c) && (c < '0' || c > '9'); };
    const auto before = std::find_if_not(text.rbegin(), text.rend(), isLetter);
    if (before == text.rbegin())
        return false;
    return before == text.rend() || (!isInfluxNameByte(*before) && *before != '\\');
}

/// Functions and packages are values in Flux, so any use of their names counts, and not only a call.
class FluxWriteFinder
{
public:
    explicit FluxWriteFinder(std::string_view text) : m_scanner(text) {}

    /// The first name that can write. Empty if there is none.
    [[nodiscard]] std::string find()
    {
        for (int filled = 0; filled < 3; ++filled)
            advance();
        for (; m_token.kind != FluxToken::Kind::End; advance()) {
            if (std::string found = m_token.text == "import" ? inImport() : inName(); !found.empty())
                return found;
        }
        return inUnclearRest();
    }

private:
    /// A script can name a variable `to`. That hides the function, but only from the next statement on.
    enum class OwnTo { None, BeingDefined, Defined };

    void advance()
    {
        m_before = m_token;
        m_token = m_after;
        m_after = m_secondAfter;
        m_secondAfter = m_scanner.next();
    }

    /// For a name, at the top level.
    [[nodiscard]] bool startsStatement() const { return m_token.bracket == '\0' && (m_before.text.empty() || m_before.endsOperand()); }

    /// Looks at both sides, because old parsers skip a stray token.
    [[nodiscard]] bool isKey() const
    {
        const bool startsProperty = m_before.text == "(" || m_before.text == "{" || m_before.text == "," || m_before.text == "with";
        return startsProperty && m_after.text == ":" && (m_token.bracket == '(' || m_token.bracket == '{');
    }

    std::string inImport()
    {
        constexpr std::size_t maxNames = 16, maxNameLength = 100; // they bound the search in inUnclearRest()
        const bool hasAlias = m_after.kind == FluxToken::Kind::Name;
        const std::string_view path = trimmed(hasAlias ? m_secondAfter.text : m_after.text, "\"");
        if (isReadingFluxPackage(path))
            return {};
        const std::string_view name = hasAlias ? m_after.text : path.substr(path.rfind('/') + 1);
        if (!isMixedFluxPackage(path) || m_mixedPackages.size() >= maxNames || name.size() > maxNameLength)
            return "import \"" + std::string(path) + '"';
        m_mixedPackages.insert(name);
        return {};
    }

    std::string inName()
    {
        if (m_token.kind != FluxToken::Kind::Name || m_before.text == "import")
            return {};
        if (m_ownTo == OwnTo::BeingDefined && startsStatement())
            m_ownTo = OwnTo::Defined;
        if (isFluxWriteFunction(m_token.text) && m_after.text == "(")
            return std::string(m_token.text) + "()";
        if (m_token.isMember || isKey())
            return {};
        if (m_mixedPackages.contains(m_token.text))
            return inUseOfMixedPackage();
        if (!isFluxWriteFunction(m_token.text) || (m_token.text == "to" && m_ownTo == OwnTo::Defined))
            return {};
        if (m_token.text != "to" || m_after.text != "=" || !startsStatement())
            return std::string(m_token.text) + "()";
        m_ownTo = OwnTo::BeingDefined;
        return {};
    }

    [[nodiscard]] std::string inUseOfMixedPackage() const
    {
        if (m_after.text != "." || m_secondAfter.kind != FluxToken::Kind::Name)
            return std::string(m_token.text);
        if (isWritingMemberOfMixedPackage(m_secondAfter.text))
            return std::string(m_token.text) + '.' + std::string(m_secondAfter.text) + "()";
        return {};
    }

    /// The scanner has not separated strings and comments from code there, so a name counts in them too.
    [[nodiscard]] std::string inUnclearRest() const
    {
        std::set<std::string_view> names = m_mixedPackages;
        names.insert({"to", "wideTo", "import"});
        const std::string_view rest = m_scanner.rest();
        for (const std::string_view name : names) {
            for (std::size_t at = rest.find(name); at != std::string_view::npos; at = rest.find(name, at + 1)) {
                if (!startsWithWord(rest.substr(at + name.size())) && !endsInsideFluxName(rest.substr(0, at)))
                    return std::string(name);
            }
        }
        return {};
    }

    FluxScanner m_scanner;
    FluxToken m_before, m_token, m_after, m_secondAfter;
    std::set<std::string_view> m_mixedPackages; // by the names that the script uses for them
    OwnTo m_ownTo = OwnTo::None;
};

} // namespace

bool isFluxWriteFunction(std::string_view name)
{
    return name == "to" || name == "wideTo";
}

Result<void> checkFluxOnlyReads(std::string_view text)
{
    const std::string found = FluxWriteFinder(text).find();
    if (found.empty())
        return {};
    return fail(ErrorCode::Forbidden,
                userText("influxdb.fluxReadOnly",
                         u"Expected Flux that cannot write or call other servers, got %1. That needs the data source's allowWrites"_s,
                         fromUtf8(found).left(80)),
                u"query.readOnly"_s);
}

} // namespace mdash
