#pragma once

#include "base/clock.h"
#include "base/error.h"

#include <QStringList>

#include <vector>

namespace mdash {

/// Whom a mail is from or for. The name may be empty.
struct MailAddress
{
    QString address, name;
};

/// A PDF that is attached to a mail; none if it has no bytes.
struct MailDocument
{
    QString fileName{};
    std::string bytes{};
};

struct Mail
{
    MailAddress to;
    QString subject;
    QString text; // lines end with \n
    QString html; // a document that says the same
    QString id;   // equal for each try to tell the same, so that mail programs fold the copies; empty: a new one
    std::vector<MailAddress> others{}; // who gets the same message; each sees whom else it is for
    std::string picture{}; // a PNG, which the HTML names `cid:panel.png`
    MailDocument document{};
    QStringList replyTo{}; // addresses
};

/// A mail as the mail server gets it. Domains are ASCII; the rest of an address may be UTF-8 (RFC 6531).
struct MailMessage
{
    std::string from;
    std::vector<std::string> to;
    std::vector<std::string> head; // fields of RFC 5322, folded; without those of MIME
    std::string text, html; // UTF-8, lines end with \r\n
    std::string picture{};
    MailDocument document{};
};

/// @p text as it goes to a mail server, its domain in ASCII. Fails with InvalidInput for what is no address of that form.
[[nodiscard]] Result<std::string> mailAddressOf(const QString &text);

/// The addresses in a list such as `"Doe, Jo" <jo@example.org>; ada@example.org`, each once and without its name. They are not checked.
[[nodiscard]] QStringList addressesInList(QString list);

/// Whatever names, subject and bodies hold, they cannot add a line to the head. Fails as mailAddressOf().
[[nodiscard]] Result<MailMessage> writeMail(const Mail &mail, const MailAddress &from, TimePoint sentAt);

} // namespace mdash
