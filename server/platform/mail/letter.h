#pragma once

#include "platform/net/mailmessage.h"

#include <vector>

namespace mdash {

/// A paragraph of an e-mail, which may have several lines; with a link it names what is there.
struct Paragraph
{
    QString text;
    QString link{};
};

/// The paragraphs as text and as HTML that says the same. @p language is the tag of what they are written in.
[[nodiscard]] Mail letter(const MailAddress &to, const QString &subject, const std::vector<Paragraph> &paragraphs,
                          const QString &language = QStringLiteral("en"));

} // namespace mdash
