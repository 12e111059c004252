#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/alerting/alertingfeature.h"
#include "features/alerting/files/resourcespecs.h"
#include "features/alerting/integrationtypes/integrationtree.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/routing/inhibitrules.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/routing/renaming.h"
#include "features/alerting/templates/templatelibrary.h"
#include "features/api/resources/alertingresource.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

using AlertingResources = std::vector<AlertingResource>;

/// What a spec asks for.
struct DocumentEdit
{
    QString name; // of the resource afterwards
    NotificationsService::Edit apply;
};

struct SentSpec
{
    const AlertingWrite &write;
    const ResourceBody &body;
    const YamlValue &yaml;
    NotificationConfigStore &configs;

    [[nodiscard]] QString provenance() const { return provenanceOf(write.changedBy); }

    /// The object that is replaced, or a new one.
    template<class Named>
    [[nodiscard]] Named &targetIn(std::vector<Named> &all, const QString &title) const
    {
        return write.present ? *std::ranges::find(all, write.present->title, &Named::name) : all.emplace_back(Named{title});
    }
};

/// As in Grafana, so a new title is a new name.
QString resourceNameOfTitle(const QString &title)
{
    return QString::fromLatin1(title.toUtf8().toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals));
}

tl::unexpected<Error> usedByPolicy(const QString &title)
{
    return fail(ErrorCode::Conflict, userText("routing.usedByPolicy", u"%1 is used by a notification policy: change the policy first"_s,
                                              u"\"%1\""_s.arg(title)));
}

AlertingResources receiversIn(const NotificationDocument &document, SettingsView view)
{
    AlertingResources all;
    for (const StoredContactPoint &point : document.contactPoints) {
        AlertingResource &resource = all.emplace_back(AlertingResource{resourceNameOfTitle(point.name), point.name});
        JsonWriter json(resource.spec);
        json.beginObject().member("title", point.name).key("integrations").beginArray();
        for (const StoredIntegration &each : point.integrations) {
            resource.provenance = std::max(resource.provenance, each.provenance); // "file" wins over "api"
            json.beginObject().member("uid", each.uid).member("type", each.type).member("version", "v1");
            json.member("disableResolveMessage", !each.sendResolved)
                .rawMember("settings", shownSettings(each, view))
                .key("secureFields")
                .beginObject();
            for (const std::string &name : secretNamesOf(each))
                json.member(name, true);
            json.endObject().endObject();
        }
        json.endArray().endObject();
    }
    return all;
}

Result<bool> isUnchangedIntegration(const SentSpec &sent, IntegrationDraft draft, const StoredIntegration &stored)
{
    const IntegrationType &type = integrationTypeOf(stored.type);
    if (draft.integration.type != stored.type || settingLeaves(type, draft.integration.settings) != settingLeaves(type, stored.settings))
        return false;
    TRY(keepSameSecrets(sent.configs, sent.write.call.caller.orgId, draft, &stored));
    return draft.secrets.empty();
}

/// Without a uid, an integration continues the equal one of @p stored, or else the only other one of its type. A new uid would notify all
/// firing alerts again, and the uid of another destination would not notify them at all.
Result<void> assignIntegrationUids(const SentSpec &sent, std::vector<IntegrationDraft> &drafts, std::vector<StoredIntegration> stored)
{
    const auto isTaken = [&](const StoredIntegration &each) {
        return std::ranges::any_of(drafts, [&](const IntegrationDraft &draft) { return draft.integration.uid == each.uid; });
    };
    std::map<std::string, int> changedByType;
    std::erase_if(stored, isTaken);
    for (IntegrationDraft &draft : drafts) {
        QString &uid = draft.integration.uid;
        for (auto each = stored.begin(); uid.isEmpty() && each != stored.end(); ++each) {
            const bool isSame = TRY(isUnchangedIntegration(sent, draft, *each));
            uid = isSame ? each->uid : QString();
        }
        std::erase_if(stored, [&](const StoredIntegration &each) { return each.uid == uid; });
        changedByType[draft.integration.type] += uid.isEmpty() ? 1 : 0;
    }
    for (IntegrationDraft &draft : drafts) {
        const std::string &type = draft.integration.type;
        const bool isEdit = changedByType[type] == 1 && std::ranges::count(stored, type, &StoredIntegration::type) == 1;
        if (draft.integration.uid.isEmpty())
            draft.integration.uid = isEdit ? std::ranges::find(stored, type, &StoredIntegration::type)->uid : randomUid();
    }
    return {};
}

Result<std::vector<IntegrationDraft>> readReceiverDrafts(const SentSpec &sent)
{
    std::vector<IntegrationDraft> drafts;
    const std::vector<YamlValue> list = TRY(sent.yaml["integrations"].list());
    for (const YamlValue &each : list) {
        if (const QString version = each["version"].text().value_or(QString()); !version.isEmpty() && version != "v1"_L1)
            return each["version"].failExpecting(u"v1"_s);
        IntegrationDraft draft = TRY(readYamlIntegration(each));
        keepListedSecrets(draft, each);
        draft.mayHaveAnyType = false;
        draft.source = IntegrationDraft::Source::Api;
        draft.integration.provenance = sent.provenance();
        drafts.push_back(std::move(draft));
    }
    const OrgId orgId = sent.write.call.caller.orgId;
    NotificationDocument document = TRY(sent.configs.document(orgId));
    const StoredContactPoint *point = sent.write.present ? document.contactPoint(sent.write.present->title) : nullptr;
    TRY(assignIntegrationUids(sent, drafts, point ? point->integrations : std::vector<StoredIntegration>()));
    for (IntegrationDraft &draft : drafts) {
        TRY(keepSameSecrets(sent.configs, orgId, draft, document.integration(draft.integration.uid).second));
        TRY(encryptSecrets(sent.configs, orgId, draft));
    }
    return drafts;
}

Result<DocumentEdit> readReceiverSpec(const SentSpec &sent)
{
    const QString title = TRY(sent.yaml["title"].text());
    const std::vector<IntegrationDraft> drafts = TRY(readReceiverDrafts(sent));
    for (const IntegrationDraft &draft : drafts)
        sent.write.warnings += integrationWarnings(draft);
    const auto apply = [=](NotificationDocument &document) -> Result<void> {
        std::vector<StoredIntegration> integrations;
        for (const IntegrationDraft &draft : drafts) {
            StoredIntegration integration = TRY(completed(draft, document.integration(draft.integration.uid).second,
                                                          {.isAdministrator = sent.write.call.caller.role >= OrgRole::Admin}));
            integrations.push_back(std::move(integration));
        }
        StoredContactPoint &point = sent.targetIn(document.contactPoints, title);
        for (StoredIntegration &each : integrations) // an edit may have given it a new uid
            each.isShadowed |=
                !document.integration(each.uid).second && std::ranges::any_of(point.integrations, &StoredIntegration::isShadowed);
        point.integrations = std::move(integrations);
        renameContactPoint(document, point, title);
        return {};
    };
    return DocumentEdit{resourceNameOfTitle(title), apply};
}

Result<void> removeReceiverFrom(NotificationDocument &document, const QString &title)
{
    std::erase_if(document.contactPoints, [&](const StoredContactPoint &each) { return each.name == title; });
    return usesContactPoint(document.policies, title) ? usedByPolicy(title) : Result<void>();
}

AlertingResources treesIn(const NotificationDocument &document, SettingsView)
{
    AlertingResources all{{defaultTreeName, defaultTreeName, document.policiesProvenance, treeSpecOf(defaultTreeOf(document.policies))}};
    for (const NotificationPolicy &child : document.policies.routes) {
        if (const QString name = treeNameOf(child); !name.isEmpty())
            all.push_back(
                {name, name, document.treeProvenances.contains(name) ? document.treeProvenances.at(name) : QString(), treeSpecOf(child)});
    }
    return all;
}

Result<DocumentEdit> readRoutingTreeSpec(const SentSpec &sent)
{
    const NotificationPolicy tree = TRY(readTreeSpec(sent.yaml));
    if (defaultTreeOf(tree).routes.size() < tree.routes.size())
        return resourceInvalid(u"spec.routes"_s, u"the label %1 is reserved"_s.arg(QLatin1StringView(namedTreeLabel)));
    const QString name = sent.body.name;
    const auto apply = [=](NotificationDocument &document) {
        if (name == defaultTreeName || (isDefaultTreeName(name) && sent.write.present)) {
            setDefaultTree(document, tree, sent.provenance());
            return Result<void>();
        }
        putNamedTree(document.policies, asNamedTree(name, tree));
        document.treeProvenances[name] = sent.provenance();
        return sent.write.present ? Result<void>() : checkTreeName(name); // earlier versions of Grafana accepted any name
    };
    return DocumentEdit{name, apply};
}

Result<void> removeTreeFrom(NotificationDocument &document, const QString &name)
{
    if (name == defaultTreeName)
        resetDefaultTree(document);
    std::erase_if(document.policies.routes, [&](const NotificationPolicy &child) { return treeNameOf(child) == name; });
    return {};
}

AlertingResources templatesIn(const NotificationDocument &document, SettingsView)
{
    AlertingResources all;
    for (const NotificationTemplate &each : document.templates)
        all.push_back({resourceNameOfTitle(each.name), each.name, each.provenance,
                       withMembersOfObject(R"({"kind":"grafana"})", {{"title", jsonOf(each.name)}, {"content", jsonOf(each.text)}})});
    return all;
}

Result<DocumentEdit> readTemplateGroupSpec(const SentSpec &sent)
{
    const NotificationTemplate wanted = TRY(readTemplateSpec(sent.yaml));
    const auto apply = [=](NotificationDocument &document) {
        sent.targetIn(document.templates, wanted.name) = {wanted.name, withDefinition(wanted.name, wanted.text), sent.provenance()};
        return checkTemplate(u"spec.content"_s, wanted.text);
    };
    return DocumentEdit{resourceNameOfTitle(wanted.name), apply};
}

Result<void> removeTemplateFrom(NotificationDocument &document, const QString &title)
{
    std::erase_if(document.templates, [&](const NotificationTemplate &each) { return each.name == title; });
    return {};
}

AlertingResources timeIntervalsIn(const NotificationDocument &document, SettingsView)
{
    AlertingResources all;
    for (const MuteTiming &each : document.muteTimings)
        all.push_back(
            {resourceNameOfTitle(each.name), each.name, each.provenance,
             withMembersOfObject("{}", {{"name", jsonOf(each.name)}, {"time_intervals", normalizedTimeIntervals(each.intervals)}})});
    return all;
}

Result<DocumentEdit> readTimeIntervalSpec(const SentSpec &sent)
{
    const MuteTiming wanted = TRY(readYamlMuteTiming(sent.yaml));
    const auto apply = [=](NotificationDocument &document) {
        MuteTiming &target = sent.targetIn(document.muteTimings, wanted.name);
        target.renamedFrom = target.name;
        renameMuteTiming(document, target, wanted.name);
        if (normalizedTimeIntervals(target.intervals) != normalizedTimeIntervals(wanted.intervals))
            target.intervals = wanted.intervals;
        target.provenance = sent.provenance();
        return Result<void>();
    };
    return DocumentEdit{resourceNameOfTitle(wanted.name), apply};
}

Result<void> removeTimeIntervalFrom(NotificationDocument &document, const QString &title)
{
    std::erase_if(document.muteTimings, [&](const MuteTiming &each) { return each.name == title; });
    return usesMuteTiming(document.policies, title) ? usedByPolicy(title) : Result<void>();
}

AlertingResources inhibitionRulesIn(const NotificationDocument &document, SettingsView)
{
    AlertingResources all;
    for (const StoredInhibitRule &each : storedInhibitRules(document))
        all.push_back({each.name, each.name, each.provenance, inhibitionSpecOf(each.rule)});
    return all;
}

Result<DocumentEdit> readInhibitionRuleSpec(const SentSpec &sent)
{
    const InhibitRule rule = TRY(readInhibitionSpec(sent.yaml));
    const QString name = sent.body.name;
    if (name.isEmpty() || name.size() > 253 || name.contains(u'/'))
        return resourceInvalid(u"metadata.name"_s, u"expected 1 to 253 characters without /"_s);
    const auto apply = [=](NotificationDocument &document) {
        setInhibitRule(document, name,
                       withMembersOfObject(inhibitRuleJson(rule), {{"name", jsonOf(name)}, {"provenance", jsonOf(sent.provenance())}}));
        return Result<void>();
    };
    return DocumentEdit{name, apply};
}

Result<void> removeInhibitionRuleFrom(NotificationDocument &document, const QString &name)
{
    setInhibitRule(document, name, {});
    return {};
}

/// A kind whose objects are parts of the organisation's NotificationDocument. A version is the hash of what the caller sees.
struct DocumentResources
{
    [[nodiscard]] AlertingResources shown(const ResourceCall &call, const NotificationDocument &document) const
    {
        AlertingResources all = allIn(document, settingsViewOf(call.caller));
        if (allIn == treesIn && !call.name.isEmpty() && isDefaultTreeName(call.name)) // it has the name by which it is asked for
            all.front().name = call.name;
        for (AlertingResource &each : all)
            each.version = QString::fromLatin1(sha256Hex(each.spec + each.provenance.toStdString()).first(16));
        return all;
    }

    [[nodiscard]] AlertingResource shownAs(const QString &name, const ResourceCall &call, const NotificationDocument &document) const
    {
        const AlertingResources all = shown(call, document);
        const auto found = std::ranges::find(all, name, &AlertingResource::name);
        return found == all.end() ? AlertingResource() : *found;
    }

    [[nodiscard]] Result<AlertingResources> list(const ResourceCall &call) const
    {
        return alerting.configs.document(call.caller.orgId).map([&](const NotificationDocument &document) {
            return shown(call, document);
        });
    }

    [[nodiscard]] Result<AlertingResource> change(const AlertingWrite &write, const DocumentEdit &edit) const
    {
        AlertingResource result;
        std::optional<NotificationDocument> beforeDryRun;
        const auto checkedEdit = [&](NotificationDocument &document) -> Result<void> {
            if (write.present && shownAs(write.present->name, write.call, document).version != write.present->version)
                return alertingResourceChanged(*write.present);
            if (!write.present && !shownAs(edit.name, write.call, document).name.isEmpty())
                return resourceExists(write.call.type.group(), edit.name);
            if (write.call.isDryRun)
                beforeDryRun = document;
            return edit.apply(document);
        };
        const auto done = alerting.notifications.change(write.call.caller, checkedEdit, [&](NotificationDocument &document) {
            result = shownAs(edit.name, write.call, document);
            return beforeDryRun ? alerting.receivers.follow(write.call.caller, *beforeDryRun, document).and_then([] {
                return Result<void>(endOfDryRun());
            })
                                : Result<void>();
        });
        if (!done && done.error() != endOfDryRun().value())
            return tl::unexpected(done.error());
        return result;
    }

    [[nodiscard]] Result<AlertingKind::Save> read(const AlertingWrite &write, const ResourceBody &body, const YamlValue &spec) const
    {
        const DocumentEdit edit = TRY(readSpec({write, body, spec, alerting.configs}));
        if (const QString name = body.document.root()["metadata"]["name"].text(); !write.present && !name.isEmpty() && name != edit.name)
            return resourceInvalid(u"metadata.name"_s,
                                   u"expected none or \"%1\", which encodes the title, got \"%2\""_s.arg(edit.name, name.left(100)));
        return [*this, &write, edit] { return change(write, edit); };
    }

    [[nodiscard]] Result<void> remove(const AlertingWrite &write) const
    {
        const QString title = write.present.value_or(AlertingResource()).title;
        TRY(change(write, {{}, [&](NotificationDocument &document) { return removeFrom(document, title); }}));
        return {};
    }

    [[nodiscard]] AlertingKind as(const char *kind, const char *auditKind) const
    {
        return {kind,
                auditKind,
                "alert.notifications",
                std::bind_front(&DocumentResources::list, *this),
                std::bind_front(&DocumentResources::read, *this),
                std::bind_front(&DocumentResources::remove, *this)};
    }

    AlertingWorker &alerting;
    AlertingResources (*allIn)(const NotificationDocument &, SettingsView);
    Result<DocumentEdit> (*readSpec)(const SentSpec &);
    Result<void> (*removeFrom)(NotificationDocument &, const QString &title);
};

} // namespace

std::vector<AlertingKind> notificationKinds(AlertingWorker &alerting)
{
    return {
        DocumentResources{alerting, receiversIn, readReceiverSpec, removeReceiverFrom}.as("Receiver", "contact-point"),
        DocumentResources{alerting, treesIn, readRoutingTreeSpec, removeTreeFrom}.as("RoutingTree", "policies"),
        DocumentResources{alerting, templatesIn, readTemplateGroupSpec, removeTemplateFrom}.as("TemplateGroup", "template"),
        DocumentResources{alerting, timeIntervalsIn, readTimeIntervalSpec, removeTimeIntervalFrom}.as("TimeInterval", "mute-timing"),
        DocumentResources{alerting, inhibitionRulesIn, readInhibitionRuleSpec, removeInhibitionRuleFrom}.as("InhibitionRule", "alerting"),
    };
}

} // namespace mdash
