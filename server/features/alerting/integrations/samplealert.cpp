#include "features/alerting/integrations/samplealert.h"

#include "frames/alertvalues.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

Labels readSampleTexts(BodyReader &body, std::string_view member, Labels texts)
{
    for (const auto &[name, value] : body.object(member).members()) {
        if (!value.isString())
            body.refuse(member, userText("expected.stringMap", u"an object of strings"_s));
        texts[std::string(name)] = value.string();
    }
    return texts;
}

/// Also returns nullopt for the year 1, which is Go's zero time.
std::optional<TimePoint> readSampleTime(BodyReader &body, std::string_view member)
{
    const QString text = body.text(member);
    const QDateTime time = QDateTime::fromString(text, Qt::ISODateWithMs);
    if (!text.isEmpty() && !time.isValid())
        body.refuse(member, userText("expected.timestamp", u"a time such as 2024-05-15T10:20:30Z"_s));
    return time.isValid() && time.toMSecsSinceEpoch() > 0 ? std::optional(fromEpochMillis(time.toMSecsSinceEpoch())) : std::nullopt;
}

} // namespace

AlertInstance readSampleAlert(BodyReader &body, OrgId orgId, const NodeBase &node, Labels labels)
{
    AlertInstance alert{.orgId = orgId, .ruleUid = u"(test)"_s, .state = AlertState::Alerting};
    alert.since = node.clock.now() + node.clockOffset();
    labels.insert({{"alertname", "TestAlert"}, {"instance", "Metrics Dashboard"}});
    alert.labels = readSampleTexts(body, "labels", std::move(labels));
    alert.annotations = readSampleTexts(body, "annotations", {{"summary", "Notification test"}});
    alert.annotations.emplace("__generatorURL__", body.text("generatorURL").toStdString());
    alert.labelsHash = labelsHashOf(alert.labels);
    alert.value = writeAlertValues({{"B", {}, 22}, {"C", {}, 1}});
    alert.startsAt = readSampleTime(body, "startsAt").value_or(alert.since);
    if (const auto end = readSampleTime(body, "endsAt"); (end && *end <= alert.since) || body.value("status").string() == "resolved") {
        alert.state = AlertState::Normal;
        alert.resolvedAt = end;
    }
    return alert;
}

NotificationSubject sampleSubject(const AlertInstance &alert, const QString &receiver, const NodeBase &node)
{
    Labels groupLabels = alert.labels;
    std::erase_if(groupLabels, [](const auto &label) { return label.first != "alertname"; });
    return {.orgId = alert.orgId,
            .receiver = receiver,
            .groupKey = "test:" + alert.labelsHash,
            .groupLabels = std::move(groupLabels),
            .rootUrl = node.rootUrl.toString(QUrl::FullyEncoded).toStdString()};
}

} // namespace mdash
