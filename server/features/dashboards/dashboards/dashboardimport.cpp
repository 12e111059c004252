#include "features/dashboards/dashboards/dashboardimport.h"

#include "panels/schemav2/conversions.h"
#include "panels/upgrade/dashboardforms.h"
#include "panels/upgrade/dashboardupgrades.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Values = std::map<std::string, std::string, std::less<>>; // "${NAME}" -> what stands for it

std::string filledIn(std::string_view text, const Values &values)
{
    std::string result(text);
    for (const auto &[reference, value] : values) {
        for (std::size_t at = result.find(reference); at != std::string::npos; at = result.find(reference, at + value.size()))
            result.replace(at, reference.size(), value);
    }
    return result;
}

void write(JsonWriter &json, const JsonValue &value, const Values &values, bool isTop)
{
    if (value.isObject()) {
        json.beginObject();
        for (const auto &[key, member] : value.members()) {
            if (isTop && (key == "__inputs" || key == "__requires"))
                continue;
            json.key(key);
            write(json, member, values, false);
        }
        json.endObject();
    } else if (value.isArray()) {
        json.beginArray();
        for (const JsonValue &element : value.elements())
            write(json, element, values, false);
        json.endArray();
    } else if (value.isString()) {
        json.value(filledIn(value.string(), values));
    } else {
        json.raw(value.json());
    }
}

const ImportInput *inputFor(const std::vector<ImportInput> &inputs, const JsonValue &declared)
{
    const auto fits = [&](const ImportInput &input) {
        return input.name == declared["name"].string()
            || (input.name == "*" && input.type == declared["type"].string() && input.pluginId == declared["pluginId"].string());
    };
    const auto found = std::find_if(inputs.begin(), inputs.end(), fits);
    return found == inputs.end() ? nullptr : &*found;
}

/// An export carries the library panels that it shows: each becomes part of its panel, which works without a library.
std::string withLibraryPanels(const JsonValue &model)
{
    JsonTree dashboard(model);
    resolveElements(dashboard);
    return dashboard.json();
}

/// An export of schema v2 names its inputs by labels. One without a value stays open, and means the default source of its type.
std::string withExportedSources(const JsonValue &model, const std::vector<ImportInput> &inputs)
{
    JsonTree spec(model);
    std::map<std::string, std::string> uids;
    for (const auto &[label, source] : v2::exportedSources(spec)) {
        for (const ImportInput &input : inputs) {
            if (input.name == label || (input.name == "*" && input.pluginId == source.type && !uids.contains(label)))
                uids[label] = input.value;
        }
    }
    v2::chooseExportedSources(spec, uids);
    return uids.empty() ? model.json() : spec.json();
}

} // namespace

Result<std::string> withInputs(const JsonValue &model, const std::vector<ImportInput> &inputs)
{
    if (dashboardFormOf(model).isV2 && !model["__inputs"].exists())
        return withExportedSources(model, inputs);
    Values values;
    for (const JsonValue &declared : model["__inputs"].elements()) {
        const std::string reference = "${" + std::string(declared["name"].string()) + "}";
        const ImportInput *input = inputFor(inputs, declared);
        if (input)
            values[reference] = input->value;
        else if (declared["pluginId"].string() == "__expr__")
            values[reference] = "__expr__";
        else if (declared["type"].string() == "constant" && declared["value"].isString())
            values[reference] = declared["value"].string();
        else
            return fail(ErrorCode::InvalidInput,
                        userText("dashboards.inputMissing", u"the input \"%1\" has no value: add it to inputs"_s, declared["name"].text()));
    }
    std::string text;
    JsonWriter json(text);
    write(json, model, values, true);
    return text;
}

Result<SavedDashboard> DashboardImport::import(const Principal &caller, const ImportDashboard &command)
{
    const auto flat =
        flatDashboard(command.model, command.model.json()).and_then([](const std::string &text) { return JsonDocument::parse(text); });
    if (!flat)
        return tl::unexpected(flat.error());
    auto model = withInputs(flat->root(), command.inputs).and_then([](const std::string &text) {
        return withTopLevelMembers(text, {{"id", "null"}, {"version", "0"}}); // a file's version says nothing about a stored dashboard
    });
    const auto filled = model.and_then([](const std::string &text) { return JsonDocument::parse(text); });
    if (!filled)
        return fail(ErrorCode::InvalidInput, userText("dashboards.saveFailed", u"Failed to save dashboard: %1"_s, filled.error().detail));
    const JsonValue elements = filled->root()["__elements"];
    SaveDashboard save;
    save.model = elements.exists() ? withLibraryPanels(filled->root()) : std::move(*model);
    const bool keepsElements = elements.exists() && keepElements;
    if (keepsElements || command.beforeCommit) {
        save.beforeCommit = [&](Transaction &, const DashboardEntry &saved) {
            const auto kept = keepsElements ? keepElements(caller, saved, elements) : Result<void>();
            return kept && command.beforeCommit ? command.beforeCommit(saved) : kept;
        };
    }
    save.folderUid = command.folderUid;
    save.folderId = command.folderId;
    save.overwrite = command.overwrite;
    auto saved = m_dashboards.save(caller, save);
    if (!saved && saved.error().messageId == "dashboards.versionMismatch"_L1) {
        const QString uid = filled->root()["uid"].text();
        const auto other = m_dashboards.get(caller, uid); // the caller may not see it
        saved.error().detail = userText("dashboards.importUidTaken",
                                        u"the dashboard \"%1\" has the same uid: overwrite it, or import a copy without the uid"_s,
                                        other ? other->record.entry.title : uid);
    }
    return saved;
}

} // namespace mdash
