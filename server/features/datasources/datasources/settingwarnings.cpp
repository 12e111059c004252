#include "features/datasources/datasources/settingwarnings.h"

#include "api/codec/bodyreader.h"
#include "base/commontexts.h"
#include "base/queryinterval.h"
#include "base/utf8.h"
#include "features/datasources/datasources/sigv4settings.h"
#include "panels/links/sourcelinks.h"
#include "panels/sourcetypes/sourcetype.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using SettingForm = SourceSetting::Form;

/// The type's own settings, followed by those that come with its kind of connection.
std::vector<SourceSetting> jsonDataSettingsOf(const SourceType &type)
{
    std::vector<SourceSetting> settings = type.settings;
    std::erase_if(settings, [](const SourceSetting &setting) { return setting.container != "jsonData"; });
    for (SourceSetting &setting : settings) {
        if (const std::size_t dot = setting.key.find('.'); dot != std::string::npos)
            setting = {setting.key.substr(0, dot), SettingForm::Any};
    }
    const auto add = [&settings](SettingForm form, std::initializer_list<const char *> keys) {
        for (const char *key : keys)
            settings.push_back({key, form});
    };
    add(SettingForm::Count, {"timeout"});
    add(SettingForm::Duration, {"timeInterval"});
    add(SettingForm::Switch, {"tlsSkipVerify", "tlsAuth", "tlsAuthWithCACert", "allowAsRecordingRulesTarget", "writeAlertsSeries"});
    add(SettingForm::Any, {"manageAlerts", "alertmanagerUid", "pdcInjected"}); // these only affect Grafana's UI
    if (type.connection == SourceConnection::Http) {
        add(SettingForm::Text, {"serverName"});
        add(SettingForm::Switch, {"oauthPassThru", "allowWrites"});
    }
    if (!type.sigV4Service.empty()) {
        add(SettingForm::Switch, {"sigV4Auth"});
        add(SettingForm::Text, {"sigV4AuthType", "sigV4Region", "sigV4AssumeRoleArn", "sigV4ExternalId"});
    }
    return settings;
}

bool isSettingOff(const JsonValue &value)
{
    const bool isContainer = value.isArray() || value.isObject();
    return value.isNull() || (isContainer && value.size() == 0) || (value.isString() && value.string().empty()) ||
           (value.isBool() && !value.boolean());
}

/// Describes the expected form of @p value. Empty if the value is valid.
UserText expectationOfSetting(const SourceSetting &known, const JsonValue &value)
{
    switch (known.form) {
    case SettingForm::Any: break;
    case SettingForm::Text: return value.isString() ? UserText() : userText("expected.string", u"a string"_s);
    case SettingForm::List: return value.isArray() ? UserText() : userText("expected.aList", u"a list"_s);
    case SettingForm::Switch: return asBoolean(value) ? UserText() : userText("expected.boolean", u"true or false"_s);
    case SettingForm::Count: return asNumber(value).value_or(-1) >= 0 ? UserText() : userText("expected.number", u"a number"_s);
    case SettingForm::Duration:
        return parseMinInterval(value.string()) || value.string() == "0s" ? UserText()
                                                                          : userText("expected.duration15s", u"a duration such as 15s"_s);
    case SettingForm::Choice:
        if (!known.choices.contains(value.text(), Qt::CaseInsensitive))
            return userText("expected.oneOf", u"one of %1"_s, known.choices.join(u", "_s));
        break;
    }
    return {};
}

} // namespace

UserTextList settingWarningsOf(const QString &type, std::string_view jsonData)
{
    constexpr qsizetype maxWarnings = 50, maxNameLength = 100;
    const SourceType &described = sourceTypeOf(type.toStdString());
    const auto document = JsonDocument::parse(jsonData);
    if (!described.isSupported() || described.connection == SourceConnection::None || !document)
        return {};
    const std::vector<SourceSetting> settings = jsonDataSettingsOf(described);
    UserTextList warnings = linkSettingWarnings(document->root());
    if (!sigV4ServiceOf(type.toStdString(), document->root()).empty()) {
        if (const UserText problem = awsProblemOf(document->root(), sigV4Names); !problem.isEmpty())
            warnings.append(problem);
    }
    for (const auto &[key, value] : document->root().members()) {
        if (isSettingOff(value) || key.starts_with("httpHeaderName") || key.starts_with("secureQueryName") ||
            warnings.size() >= maxWarnings)
            continue;
        const QString name = fromUtf8(key).left(maxNameLength);
        if (const auto known = std::ranges::find(settings, key, &SourceSetting::key); known == settings.end())
            warnings.append(userText("datasources.unsupportedSetting", u"jsonData.%1 is not supported and has no effect"_s, name));
        else if (const UserText expected = expectationOfSetting(*known, value); !expected.isEmpty())
            warnings.append(withLabel(u"jsonData.%1"_s.arg(name),
                                      userText("validation.expectedGot", u"expected %1, got %2"_s, expected, shownValue(key, value))));
    }
    return warnings;
}

bool isSupportedSourceType(const QString &type)
{
    return sourceTypeOf(type.toStdString()).isSupported();
}

} // namespace mdash
