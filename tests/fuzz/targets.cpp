// Runs the libFuzzer target that MD_FUZZ_TARGET names. Without it, lists the targets and the unit tests that seed them.
#include "base/duration.h"
#include "base/textfile.h"
#include "base/timerange.h"
#include "base/utf8.h"
#include "features/alerting/routing/matchertext.h"
#include "features/alerting/templates/alerttemplate.h"
#include "features/datasources/queries/expressions/mathparser.h"
#include "features/datasources/queries/influx/influxreadonly.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sql/sqlmacros.h"
#include "features/datasources/queries/sql/sqlrows.h"
#include "features/datasources/queries/sql/sqlstatements.h"
#include "features/datasources/queries/testdata/csvframe.h"
#include "features/operations/live/linemetrics.h"
#include "features/operations/selfmetrics/selfquery.h"
#include "features/signin/claims/jmespath.h"
#include "panels/queries/labelfilters.h"
#include "panels/queries/missingsources.h"
#include "panels/schemav2/conversions.h"
#include "panels/sectionlayout.h"
#include "panels/upgrade/dashboardforms.h"
#include "panels/upgrade/upgrade.h"
#include "panels/variables/grouping.h"
#include "panels/views/viewhtml.h"
#include "platform/config/expander.h"
#include "platform/config/inifile.h"
#include "platform/http/clientaddress.h"
#include "platform/http/uri.h"
#include "platform/net/mailmessage.h"
#include "platform/storage/databaseurl.h"
#include "platform/storage/hostaddress.h"
#include "platform/yaml/yamlvalue.h"

#include <QTemporaryFile>

using namespace mdash;
using std::ignore;

namespace {

constexpr TimePoint now{Millis(1'700'000'000'000)};

void require(bool property)
{
    if (!property)
        std::abort();
}

/// Such input would read local files.
bool namesFile(std::string_view text)
{
    return text.find("__f") != std::string_view::npos;
}

void queries(std::string_view text)
{
    Scope scope;
    scope.set("x", ScopeValue{.values = {"a\"b'`/\\", "c"}, .multi = true});
    scope.set("job", ScopeValue{.values = {"\"} or {"}, .trusted = false});
    using enum QueryLanguage;
    for (const QueryLanguage language : {PromQl, LogQl, InfluxQl, Flux, Sql, MySql, Graphite, Lucene, Expression})
        ignore = interpolateQuery(text, scope, language);
    for (const QueryLanguage language : {PromQl, LogQl})
        ignore = withLabelFilters(text, {{"env", "=~", {"a|b"}}}, language);
    ignore = groupedBy(text, {"env"});
    ignore = readLabelFilter(text);
    ignore = interpolateUrl(text, scope);
}

void sources(std::string_view text)
{
    for (const SqlDialect dialect : {SqlDialect::Postgres, SqlDialect::MySql}) {
        require(sqlCodeOf(text, dialect).size() == text.size());
        ignore = expandSqlMacros(text, {dialect, {now, now}, false});
        ignore = sqlStatementsOf(text, dialect, false);
    }
    ignore = checkInfluxQlOnlyReads(text);
    ignore = checkFluxOnlyReads(text);
    ignore = parseSqlTime(text);
    std::string cut(text);
    closeTruncatedResponse(cut);
}

void expressions(std::string_view text)
{
    ignore = parseMath(text);
    ignore = parseSelfQuery(text);
    ignore = parseMatchers(text);
}

void templates(std::string_view text)
{
    ignore = AlertTemplate(text).expand({{"instance", "a"}}, {{"B", {{"host", "a"}}, 1234.5}});
}

void lines(std::string_view text)
{
    for (const LineForm form : {LineForm::Wide, LineForm::LabelsColumn})
        ignore = readLineMetrics(text, form, now);
    ignore = frameFromCsv(text);
}

void ini(std::string_view bytes)
{
    const std::string text = decodeText(bytes).value_or("");
    require(simdjson::validate_utf8(text));
    ignore = parseIni(fromUtf8(text));
    if (!namesFile(text))
        ignore = expandReferences(fromUtf8(text), {});
}

void yaml(std::string_view bytes)
{
    QTemporaryFile file;
    require(file.open() && file.write(bytes.data(), static_cast<qint64>(bytes.size())) >= 0 && file.flush());
    if (const auto document = YamlValue::parseFile(file.fileName(), {})) {
        const YamlValue value = namesFile(bytes) ? document->verbatim() : *document;
        ignore = value.json();
        ignore = value["datasources"].list();
    }
    for (const YamlValue &each : YamlValue::parseSent(std::string(bytes)).value_or(std::vector<YamlValue>()))
        ignore = each.unescaped().textual().json();
}

void json(std::string_view text)
{
    const auto spliced = withTopLevelMembers(text, {{"id", "7"}});
    if (!spliced)
        return;
    const auto document = JsonDocument::parse(*spliced);
    require(document && document->root()["id"].integer() == 7 && rawMember(*spliced, "id") == "7");
    if (const auto model = upgradeDashboard(text)) {
        ignore = namedSources(**model);
        VariableResolver variables(*model, {});
        ignore = variables.advance();
        ignore = layOutSections(**model, variables, {});
    }
    if (const auto flat = flatDashboard(document->root(), *spliced))
        require(JsonDocument::parse(*flat).has_value());
    ignore = dashboardSpecAs(document->root(), "v2alpha1");
    ignore = v2::withClassicChanges(v2::readSpec(document->root()), document->root());
}

void addresses(std::string_view text)
{
    require(percentDecode(percentEncode(text)) == text);
    require(!isPlainPath(text) || canonicalPath(text) == std::string(text));
    ignore = splitTarget(text);
    ignore = isWellFormedQuery(text);
    ignore = TrustedProxies({std::string(text), "127.0.0.0/8"}).clientOf("127.0.0.1", text);
    ignore = HostAddress::parse(fromUtf8(text), 1);
    ignore = parseDatabaseUrl(fromUtf8(text));
    ignore = mailAddressOf(fromUtf8(text));
}

void dates(std::string_view text)
{
    static const Calendar calendar(QTimeZone("Europe/Berlin"), Qt::Sunday, 3);
    ignore = parseTimeRange(text, text, now, calendar);
    ignore = parseDuration(text);
}

void html(std::string_view text)
{
    ignore = plainWords(sanitisedHtml(text));
}

void claimPaths(std::string_view text)
{
    static const auto claims = JsonDocument::parse(R"({"groups":["a","ü"],"n":[1,-2.5,[3]],"o":{"a":[{"b":1},{"b":null}],"t":true}})");
    if (const auto path = JmesPath::parse(fromUtf8(text)))
        ignore = path->search(claims->root());
}

struct FuzzTarget
{
    const char *name, *seeds;
    void (*run)(std::string_view);
};

constexpr FuzzTarget targets[] = {
    {"queries", "interpolate labelfilters", queries},
    {"sources", "interpolate timerange", sources},
    {"expressions", "querymath selfquery notificationconfig", expressions},
    {"templates", "alertoutcome", templates},
    {"lines", "linemetrics testdata", lines},
    {"ini", "settings", ini},
    {"yaml", "provisioningfiles", yaml},
    {"json", "json upgrade", json},
    {"addresses", "uri clientaddress databaseurl mailmessage", addresses},
    {"dates", "timerange", dates},
    {"html", "viewtext", html},
    {"jmespath", "jmespath", claimPaths},
};
const FuzzTarget *chosen = nullptr;

} // namespace

extern "C" int LLVMFuzzerInitialize(int *, char ***)
{
    const QByteArray name = qgetenv("MD_FUZZ_TARGET");
    for (const FuzzTarget &target : targets) {
        if (name.isEmpty())
            std::printf("%s %s\n", target.name, target.seeds);
        else if (name == target.name)
            chosen = &target;
    }
    if (name.isEmpty())
        std::exit(0);
    if (!chosen)
        qFatal("there is no target %s", name.constData());
    return 0;
}

extern "C" int LLVMFuzzerTestOneInput(const char *data, std::size_t size)
{
    chosen->run({data, size});
    return 0;
}
