#include "features/alerting/states/alertinstance.h"

#include "base/json.h"
#include "platform/crypto/digest.h"

#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::array alertStates{AlertState::Normal, AlertState::Pending, AlertState::Alerting,
                                 AlertState::NoData, AlertState::Error,   AlertState::Recovering};

} // namespace

QString nameOf(AlertState state)
{
    switch (state) {
    case AlertState::Normal: break;
    case AlertState::Pending: return u"Pending"_s;
    case AlertState::Alerting: return u"Alerting"_s;
    case AlertState::NoData: return u"NoData"_s;
    case AlertState::Error: return u"Error"_s;
    case AlertState::Recovering: return u"Recovering"_s;
    }
    return u"Normal"_s;
}

AlertState alertStateOf(QStringView name)
{
    for (const AlertState state : alertStates) {
        if (nameOf(state) == name)
            return state;
    }
    return AlertState::Normal;
}

QString alertNameOf(const Labels &labels)
{
    const auto name = labels.find("alertname");
    return name == labels.end() ? u"An alert"_s : QString::fromStdString(name->second);
}

Labels withoutInternal(Labels labels)
{
    std::erase_if(labels, [](const auto &label) { return label.first.starts_with("__"); });
    return labels;
}

bool isSourceRuleUid(const QString &uid)
{
    return uid.startsWith(u"(source");
}

QString sourceRuleUid(const std::string &sourceUid, std::string_view alertName)
{
    return QString::fromStdString("(source:" + labelsHashOf({{"datasource_uid" + std::string(alertName), sourceUid}}) + ')');
}

std::string labelsHashOf(const Labels &labels)
{
    constexpr qsizetype digits = 16;
    constexpr char end = '\xff'; // never occurs in UTF-8
    std::string text;
    for (const auto &[name, value] : labels)
        text.append(name).append(1, end).append(value).append(1, end);
    return sha256Hex(text).first(digits).toStdString();
}

std::string writeLabels(const Labels &labels)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (const auto &[name, value] : labels)
        json.member(name, value);
    json.endObject();
    return text;
}

Labels readLabels(std::string_view json)
{
    Labels labels;
    if (const auto document = JsonDocument::parse(json)) {
        for (const auto &[name, value] : document->root().members())
            labels.emplace(name, value.string());
    }
    return labels;
}

} // namespace mdash
