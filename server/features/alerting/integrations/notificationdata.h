#pragma once

#include "features/alerting/integrations/messagepayload.h"
#include "features/alerting/templates/templatevalue.h"

namespace mdash {

/// One alert as receivers see it: without the labels and annotations that begin with `__`, and with its links.
struct ToldAlert
{
    /// @p of outlives it. @p rootUrl ends in '/'.
    ToldAlert(const AlertInstance &of, bool fires, OrgId orgId, const std::string &rootUrl);

    /// 0 while it fires.
    [[nodiscard]] qint64 endsAt() const { return isFiring ? 0 : instance.resolvedAt.value_or(instance.since); }

    const AlertInstance &instance;
    bool isFiring;
    Labels labels, annotations;
    std::string generatorUrl, silenceUrl, dashboardUrl, panelUrl, imageUrl;
};

/// The alerts of a message, in the order in which they are sent, and what they share. What it is made of outlives it.
struct MessageData
{
    MessageData(const MessageSubject &about, const std::vector<AlertInstance> &instances, const MessageContent &content);

    /// The dot of templates, with the first @p count alerts; @p variables are its `.Vars`.
    [[nodiscard]] tmpl::Value dot(std::size_t count, const Labels &variables = {}) const;

    const MessageSubject &subject;
    std::string status; // "firing" or "resolved"
    std::vector<ToldAlert> alerts;
    Labels groupLabels, commonLabels, commonAnnotations;
};

} // namespace mdash
