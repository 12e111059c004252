#include "panels/upgrade/dashboardforms.h"

#include "base/badrequest.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "panels/schemav2/conversions.h"
#include "panels/upgrade/upgrade.h"

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::string_view dashboardApiGroup = "dashboard.grafana.app/";
constexpr std::string_view storedV2Opening = R"({"apiVersion":"dashboard.grafana.app/)";
constexpr std::array<std::string_view, 3> identityMembers{"id", "uid", "version"};

bool isClassicVersion(std::string_view version)
{
    return version == "v0alpha1" || version == "v1beta1" || version == "v1";
}

bool isV2Version(std::string_view version)
{
    return version == "v2alpha1" || version == "v2beta1" || version == "v2";
}

std::string_view statedVersionOf(const DashboardForm &form)
{
    const std::string_view stated = (form.resource.exists() ? form.resource : form.spec)["apiVersion"].string();
    return stated.starts_with(dashboardApiGroup) ? stated.substr(dashboardApiGroup.size()) : std::string_view();
}

bool isResourceForm(const JsonValue &json)
{
    return json["spec"].isObject() && (json["apiVersion"].string().starts_with(dashboardApiGroup) || !json["title"].exists());
}

Result<void> checkDashboardForm(const DashboardForm &form)
{
    const auto wrongType = [](std::string_view name, const JsonValue &value, const UserText &expected) {
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"dashboard.%1"_s.arg(fromUtf8(name)),
                              userText("validation.expectedGot", u"expected %1, got %2"_s, expected, fromUtf8(value.json()).left(80))));
    };
    if (!form.spec.isObject())
        return badRequestData(withLabel(u"dashboard"_s, userText("validation.objectRequired", u"expected an object"_s)));
    if (const auto kind = form.resource["kind"].string("Dashboard"); kind != "Dashboard" && kind != "DashboardWithAccessInfo")
        return wrongType("kind", form.resource["kind"], u"Dashboard"_s);
    if (!form.isV2)
        return {};
    for (const std::string_view name : {"elements", "layout", "timeSettings"}) {
        if (!form.spec[name].isNull() && !form.spec[name].isObject())
            return wrongType(name, form.spec[name], userText("expected.object", u"an object"_s));
    }
    for (const std::string_view name : {"variables", "annotations", "links"}) {
        if (!form.spec[name].isNull() && !form.spec[name].isArray())
            return wrongType(name, form.spec[name], userText("expected.list", u"a list"_s));
    }
    return {};
}

std::string firstStated(std::initializer_list<JsonValue> values)
{
    const auto found = std::ranges::find_if(values, [](const JsonValue &value) { return !value.isNull() && !value.string("-").empty(); });
    return found == values.end() ? "null" : found->json();
}

/// Does not use JsonTree, which rounds very large integers.
std::string withoutIdentity(const DashboardForm &form)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (const auto &[key, value] : form.spec.members()) {
        if (std::ranges::count(identityMembers, key) == 0 && !(form.isV2 && key == "apiVersion"))
            json.rawMember(key, value.json());
    }
    json.endObject();
    return text;
}

std::string specTextOf(const DashboardForm &form, std::string_view text)
{
    if (form.isV2 && form.spec["apiVersion"].exists())
        return withoutIdentity(form);
    for (const std::string_view name : form.path) {
        text = rawMember(text, name);
        if (text.empty()) // the field name contains escapes
            return form.spec.json();
    }
    return std::string(text);
}

} // namespace

DashboardForm dashboardFormOf(const JsonValue &anyForm)
{
    DashboardForm form;
    form.spec = anyForm;
    const auto enter = [&form](std::string_view name) {
        form.spec = form.spec[name];
        form.path.push_back(name);
    };
    for (;;) {
        if (form.spec["kind"].string() == "GrafanaManifest" && form.spec["spec"]["template"].isObject()) {
            enter("spec");
            enter("template");
        } else if (isResourceForm(form.spec)) {
            form.resource = form.spec;
            enter("spec");
        } else if (form.spec["dashboard"].isObject() && !form.spec["title"].exists()) {
            enter("dashboard");
        } else {
            break;
        }
    }
    const JsonValue &spec = form.spec;
    const bool looksClassic =
        spec["panels"].exists() || spec["rows"].exists() || spec["templating"].exists() || spec["schemaVersion"].exists();
    form.isV2 = looksClassic ? spec["elements"].isObject() && spec["layout"]["kind"].isString()
                             : spec["elements"].exists() || spec["layout"].isObject() || isV2Version(statedVersionOf(form));
    return form;
}

std::string storedVersionOf(const JsonValue &anyForm)
{
    const DashboardForm form = dashboardFormOf(anyForm);
    const std::string_view stated = statedVersionOf(form);
    if (!form.isV2)
        return std::string(isClassicVersion(stated) ? stated : "v1");
    return std::string(isV2Version(stated) ? stated : v2::dialectOf(form.spec));
}

Result<std::string> dashboardSpecAs(const JsonValue &anyForm, std::string_view version)
{
    if (!isClassicVersion(version) && !isV2Version(version))
        return fail(ErrorCode::InvalidInput, userText("dashboards.unknownApiVersion",
                                                      u"apiVersion is \"%1\": expected v0alpha1, v1beta1, v1, v2alpha1, v2beta1 or v2"_s,
                                                      fromUtf8(version).left(80)));
    const DashboardForm form = dashboardFormOf(anyForm);
    TRY(checkDashboardForm(form));
    if (form.isV2 ? version == storedVersionOf(anyForm) : isClassicVersion(version))
        return withoutIdentity(form);
    if (isClassicVersion(version))
        return v2::toClassic(v2::readSpec(form.spec), v2::Reader::Client).dashboard.json();
    JsonTree spec = form.isV2 ? v2::readSpec(form.spec) : v2::fromClassic(upgradedClassic(JsonTree(form.spec))).dashboard;
    v2::writeDialect(spec, version);
    return spec.json();
}

Result<std::string> flatDashboard(const JsonValue &anyForm, std::string_view text)
{
    const DashboardForm form = dashboardFormOf(anyForm);
    TRY(checkDashboardForm(form));
    std::string spec = specTextOf(form, text);
    const JsonValue &resource = form.resource;
    if (!form.isV2 && !resource.exists())
        return spec;
    // A save replaces these three in place, so apiVersion stays first.
    spec = withMembersOfObject(spec,
                               {{"id", (resource.exists() ? resource : form.spec)["id"].json()},
                                {"uid", firstStated({anyForm["uid"], resource["uid"], resource["metadata"]["name"], form.spec["uid"]})},
                                {"version", firstStated({resource["version"], resource["metadata"]["generation"], form.spec["version"]})}});
    if (form.isV2)
        spec = std::string(storedV2Opening).append(storedVersionOf(anyForm)).append("\",").append(spec, 1);
    return spec;
}

std::string_view storedDialectOf(std::string_view stored)
{
    if (!stored.starts_with(storedV2Opening))
        return {};
    stored.remove_prefix(storedV2Opening.size());
    const std::string_view version = stored.substr(0, stored.find('"'));
    return isV2Version(version) ? version : std::string_view();
}

std::string withIdentityOf(const JsonValue &flat, std::string_view spec)
{
    std::vector<std::pair<std::string, std::string>> identity;
    for (const std::string_view name : identityMembers) {
        if (!flat[name].isNull())
            identity.emplace_back(name, flat[name].json());
    }
    return identity.empty() ? std::string(spec) : withMembersOfObject(spec, identity);
}

} // namespace mdash
