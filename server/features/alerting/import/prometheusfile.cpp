#include "features/alerting/import/prometheusfile.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/json.h"
#include "base/utf8.h"
#include "features/alerting/rules/prometheusrule.h"
#include "features/datasources/queries/completeness.h"
#include "features/operations/provisioning/yamlfields.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The settings of a group that apply to all its rules.
struct PrometheusGroupDefaults
{
    Labels labels;
    std::chrono::seconds offset;
    bool allowsPartialResults = false;
};

Labels prometheusLabels(const ImportReader &reader, const YamlValue &yaml)
{
    Labels labels;
    if (const auto mapping = yaml.mapping(); !mapping)
        reader.skip(yaml, yaml.withLine(mapping.error().detail));
    for (const auto &[name, value] : yaml.members())
        labels[name.toStdString()] = reader.text(value).toStdString();
    if (labels.erase(std::string()) > 0)
        reader.skip(yaml, userText("import.unnamedEntry", u"an entry without a name"_s));
    return labels;
}

UserText unwrittenMetadataNote()
{
    return userText("import.metadataUnwritten", u"the rule records its series, but does not write their metadata"_s);
}

Result<AlertRule> readPrometheusRule(const ImportReader &reader, const YamlValue &yaml, const PrometheusGroupDefaults &group)
{
    const bool records = yaml["record"].exists();
    if (records == yaml["alert"].exists())
        return fail(ErrorCode::InvalidInput,
                    records ? userText("import.alertAndRecord", u"expected either alert or record, got both"_s)
                            : userText("import.neitherAlertNorRecord", u"expected either alert or record, got neither"_s));
    reader.skipOthers(yaml, records ? u"record expr labels metadata"_s : u"alert expr for keep_firing_for labels annotations"_s);
    YamlFields fields(yaml);
    AlertRule rule;
    rule.title = fields.required(records ? "record" : "alert");
    rule.labels = prometheusLabels(reader, yaml["labels"]);
    rule.labels.insert(group.labels.begin(), group.labels.end());
    rule.noDataState = NoDataState::Ok;
    rule.execErrState = ExecErrState::KeepLast;
    rule.otherSettings =
        records ? R"({"record":{"metric":)" + jsonOf(rule.title) + R"(,"from":"query"}})" : R"({"missing_series_evals_to_resolve":1})";
    setPrometheusQuery(rule, fields.required("expr").trimmed(), group.offset);
    if (fields.required("expr").trimmed().endsWith(u']'))
        reader.record(yaml["expr"], userText("import.rangeVector",
                                             u"this gives a range vector: Prometheus fails on it, but here each of its series counts"_s));
    if (group.allowsPartialResults)
        rule.data.front().model = withMembersOfObject(rule.data.front().model, {{allowPartialResultsFlag, "true"}});
    if (records && !fields.mapping("metadata").empty())
        reader.record(yaml["metadata"], unwrittenMetadataNote());
    if (records)
        return fields.finish(std::move(rule));
    rule.annotations = prometheusLabels(reader, yaml["annotations"]);
    rule.pendingFor = fields.take(readYamlDuration(yaml["for"], Millis(0)), Millis(0));
    rule.keepFiringFor = fields.take(readYamlDuration(yaml["keep_firing_for"], Millis(0)), Millis(0));
    return fields.finish(std::move(rule));
}

void readPrometheusGroup(const ImportReader &reader, const YamlValue &yaml)
{
    constexpr std::size_t maxGroupLabels = 16u << 10; // bytes; each rule gets a copy
    const bool isUnlimited = yaml["limit"].integer(0) == 0;
    const QString strategy = reader.text(yaml["partial_response_strategy"]).toLower(); // of Thanos
    const bool isKnownStrategy = strategy == "warn"_L1 || strategy == "abort"_L1;
    reader.skipOthers(yaml, u"name interval query_offset labels rules"_s + (isUnlimited ? " limit"_L1 : ""_L1) +
                                (isKnownStrategy ? " partial_response_strategy"_L1 : ""_L1));
    const PrometheusGroupDefaults defaults{prometheusLabels(reader, yaml["labels"]),
                                           std::chrono::duration_cast<std::chrono::seconds>(reader.duration(yaml["query_offset"])),
                                           strategy == "warn"_L1};
    ImportedGroup group{{}, reader.text(yaml["name"]), reader.duration(yaml["interval"]), true};
    if (group.name.isEmpty())
        return reader.skip(yaml, withLabel(u"name"_s, userText("import.groupNameMissing", u"expected the name of the group, got none"_s)));
    if (defaults.labels.size() > 100 || jsonOf(defaults.labels).size() > maxGroupLabels)
        return reader.skip(
            yaml, withLabel(u"labels"_s, userText("import.tooManyLabels", u"expected at most 100, with a total size of at most 16 KiB"_s)));
    for (const YamlValue &rule : reader.list(yaml["rules"]))
        reader.add(group.rules, rule, readPrometheusRule(reader, rule, defaults));
    reader.all.groups.push_back({reader.place(yaml), std::move(group)});
}

/// Applies the relabelling with which the servers of a pair make their alerts equal. Returns false if it may do anything else.
bool dropExternalLabels(Labels &labels, const YamlValue &relabelling)
{
    return std::ranges::all_of(relabelling.elements(), [&](const YamlValue &step) {
        const auto drop = [&](const QString &name) { return labels.erase(name.toStdString()) > 0; };
        return step["action"].text().value_or(QString()) == "labeldrop"_L1 &&
               std::ranges::all_of(step["regex"].text().value_or(QString()).split(u'|'), drop);
    });
}

void readPrometheusSettings(const ImportReader &reader, const YamlValue &root)
{
    reader.skipUnlessMapping(root["global"]);
    if (const Millis interval = reader.duration(root["global"]["evaluation_interval"]); interval > Millis(0))
        reader.all.evaluationInterval = interval;
    const YamlValue external = root["global"]["external_labels"], relabelling = root["alerting"]["alert_relabel_configs"];
    Labels labels = prometheusLabels(reader, external);
    reader.recordVariables(external);
    if (std::ranges::any_of(labels, [](const auto &label) { return label.first.find("replica") != std::string::npos; }))
        reader.all.replicaHint = reader.place(external);
    if (!dropExternalLabels(labels, relabelling))
        reader.skip(relabelling,
                    userText("import.relabellingUnsupported", u"alert relabelling is not supported, so external_labels are skipped too"_s));
    else if (jsonOf(labels).size() > 1u << 10)
        reader.skip(external, userText("validation.max1KiB", u"expected at most 1 KiB"_s));
    else
        reader.all.externalLabels = labels;
}

/// Replaces `$externalLabels.name` and `index $externalLabels "name"` with the value, and defines the variable for other uses. Returns
/// false if a label is missing from @p external.
bool fillInExternalLabels(std::string &text, const Labels &external)
{
    static const QRegularExpression reference(
        uR"re((?|(?:\$e|\$?\.E)xternalLabels\.(\w+)|index\s+(?:\$e|\$?\.E)xternalLabels\s+"(\w+)"))re"_s);
    static const QRegularExpression whole(uR"((\$e|\$?\.E)xternalLabels)"_s);
    constexpr qsizetype maxLength = 1 << 20;
    const QString before = fromUtf8(text);
    QString after;
    qsizetype copied = 0;
    bool isKnown = true;
    for (const QRegularExpressionMatch &match : reference.globalMatch(before)) {
        const auto found = external.find(match.captured(1).toStdString());
        if (found == external.end() || after.size() > maxLength) {
            isKnown = false;
            continue;
        }
        after += before.mid(copied, match.capturedStart() - copied) + fromUtf8(jsonOf(found->second));
        copied = match.capturedEnd();
    }
    after += before.mid(copied);
    text = after.toStdString();
    if (!isKnown || external.empty() || !after.contains(whole))
        return !after.contains(whole);
    text = "{{ $externalLabels := dict";
    for (const auto &[name, value] : external)
        text += ' ' + jsonOf(name) + ' ' + jsonOf(value);
    text += " }}" + after.replace(whole, u"$externalLabels"_s).toStdString();
    return true;
}

} // namespace

bool readPrometheusDocument(const ImportReader &reader, const YamlValue &root)
{
    if (root["groups"].exists()) {
        reader.skipOthers(root, u"groups"_s);
        for (const YamlValue &group : reader.list(root["groups"]))
            readPrometheusGroup(reader, group);
    } else if (root["rules"].isList() && root["name"].exists()) {
        readPrometheusGroup(reader, root);
    } else if (root["scrape_configs"].exists() || root["rule_files"].exists()) {
        readPrometheusSettings(reader, root);
    } else {
        return false;
    }
    return true;
}

Result<ImportedGroup> readWholePrometheusGroup(const YamlValue &yaml)
{
    ImportedAlerting all;
    auto &problems = all.report.files.emplace_back().notes;
    readPrometheusGroup({all, 0, {}}, yaml);
    std::erase_if(problems, [](const AlertImportNote &note) { return note.text == unwrittenMetadataNote(); });
    if (problems.empty())
        return std::move(all.groups.front().value);
    const AlertImportNote &first = problems.front();
    return fail(ErrorCode::InvalidInput, first.place.isEmpty() ? first.text : withLabel(first.place, first.text));
}

void addExternalLabels(ImportedAlerting &all)
{
    for (auto &group : all.groups) {
        for (auto &[place, rule] : group.value.rules) {
            if (!group.value.isOfPrometheus || rule.condition == prometheusQueryRefId)
                continue;
            bool isKnown = true;
            for (Labels *texts : {&rule.labels, &rule.annotations}) {
                for (auto &[name, text] : *texts)
                    isKnown &= fillInExternalLabels(text, all.externalLabels);
            }
            if (!isKnown)
                all.record(place, userText("import.externalLabelsEmpty",
                                           u"$externalLabels will be empty: add the prometheus.yml that defines them to the import"_s));
            for (const auto &[name, value] : all.externalLabels) { // a label of the series takes precedence
                const auto [own, isNew] = rule.labels.emplace(name, "{{ or (index $labels " + jsonOf(name) + ") " + jsonOf(value) + " }}");
                if (!isNew && (own->second.empty() || own->second.find("{{") != std::string::npos))
                    rule.labels.emplace(externalLabelPrefix + name, "{{ " + jsonOf(value) + " }}");
            }
        }
    }
}

} // namespace mdash
