#include "features/grafanaimport/notificationchanges.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/import/alertorigin.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/routing/policyroutes.h"
#include "panels/upgrade/jsontree.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString comparedPointKind = u"contact point"_s, comparedTimingKind = u"mute timing"_s, comparedTemplateKind = u"template"_s,
              comparedPoliciesKind = u"policies"_s;

/// One without integrations counts as absent: the import creates it for a policy whose contact point was deleted here.
ComparedValue comparedContent(const StoredContactPoint &point)
{
    QStringList fields;
    for (const StoredIntegration &each : point.integrations) {
        fields << fromUtf8(each.type) << fromUtf8(each.settings) << QString::number(each.sendResolved) << each.provenance;
        for (const auto &[name, encrypted] : each.secrets)
            fields << QString::fromLatin1(encrypted.toBase64());
    }
    return fields.isEmpty() ? ComparedValue() : comparedFields(fields);
}

ComparedValue comparedContent(const MuteTiming &timing)
{
    return comparedFields({fromUtf8(timing.intervals), timing.provenance});
}

ComparedValue comparedContent(const NotificationTemplate &text)
{
    return comparedFields({fromUtf8(text.text), text.provenance});
}

} // namespace

ComparedValue NotificationChanges::localValue(const QString &kind, const QString &name) const
{
    const auto valueIn = [&]<class Named>(const std::vector<Named> &objects) -> ComparedValue {
        for (const QString &localName : QStringList{name + ImportOrigin(m_origin, {}).suffix(), name}) {
            if (const auto found = std::ranges::find(objects, localName, &Named::name); found != objects.end())
                return comparedContent(*found);
        }
        return {};
    };
    if (kind == comparedPointKind)
        return valueIn(m_document.contactPoints);
    if (kind == comparedTimingKind)
        return valueIn(m_document.muteTimings);
    if (kind == comparedTemplateKind)
        return valueIn(m_document.templates);
    const NotificationPolicy &root = m_document.policies;
    const auto branch = std::ranges::find(root.routes, m_origin, originOfBranch);
    return comparedFields({fromUtf8(policyText(branch == root.routes.end() ? root : *branch)), m_document.policiesProvenance});
}

ImportComparison NotificationChanges::comparisonOf(const QString &kind, const QString &name, Presence presence) const
{
    constexpr qsizetype longestKey = 190;
    const auto ours = [this, kind, name]() -> Result<ComparedValue> { return localValue(kind, name); };
    return {.id = {m_org.id, kind, name.left(longestKey)}, .presence = presence, .ours = ours, .isComparable = false};
}

Result<bool> NotificationChanges::expectObject(const QString &kind, const QString &name, const std::string &theirs)
{
    const GrafanaImportSubject subject{m_org.name, kind, name};
    ImportComparison comparison = comparisonOf(kind, name, Presence::Link);
    comparison.theirs = fromUtf8(theirs);
    const auto expectWrite = [this, subject, comparison] {
        m_written.emplace_back(subject, comparison).second.presence = Presence::Added;
        return Result<void>();
    };
    const bool isPresent = localValue(kind, name).has_value(), isKnown = m_run.history.find(comparison.id) != nullptr;
    if (const auto allowed = isPresent ? Result<void>() : m_run.history.checkMayAdd(comparison.id, subject); !allowed)
        return m_run.recordOutcome(subject, tl::unexpected(allowed.error())).map([] { return false; });
    comparison.isAlwaysUpdated = true;
    comparison.update = expectWrite;
    const bool hasNothingToCompare = m_run.history.isFirstImport(m_org.id) || isPresent != isKnown;
    TRY(hasNothingToCompare ? expectWrite() : m_run.history.compare(subject, comparison));
    return true;
}

Result<std::string> NotificationChanges::expect(const std::string &configuration)
{
    m_document = TRY(m_run.deps.configs.document(m_org.id));
    const JsonDocument parsed = TRY(JsonDocument::parse(configuration));
    const JsonValue config = parsed.root()["alertmanager_config"];
    JsonTree kept(parsed.root());
    for (const auto &[list, kind] : {std::pair("receivers", comparedPointKind), std::pair("time_intervals", comparedTimingKind),
                                     std::pair("mute_time_intervals", comparedTimingKind)}) {
        for (const JsonValue &object : config[list].elements()) {
            const bool isImported = TRY(expectObject(kind, object["name"].text(), object.json()));
            if (!isImported)
                std::erase(kept.at("alertmanager_config").at(list).writableElements(), JsonTree(object));
        }
    }
    for (const JsonMember &text : parsed.root()["template_files"].members()) {
        const bool isImported = TRY(expectObject(comparedTemplateKind, fromUtf8(text.key), text.value.json()));
        if (!isImported)
            kept.at("template_files").remove(text.key);
    }
    TRY(expectObject(comparedPoliciesKind, u"tree"_s, config["route"].json()));
    return kept.json();
}

Result<void> NotificationChanges::finish()
{
    m_document = TRY(m_run.deps.configs.document(m_org.id));
    for (const auto &[subject, comparison] : m_written)
        TRY(m_run.history.compare(subject, comparison));
    for (const QString &kind : {comparedPointKind, comparedTimingKind, comparedTemplateKind}) {
        for (const ImportRecord &record : m_run.history.deletedInGrafana(m_org.id, kind))
            TRY(m_run.history.compare({m_org.name, kind, record.name}, comparisonOf(kind, record.id.key, Presence::Existing)));
    }
    return {};
}

} // namespace mdash
