#include "platform/net/mailmessage.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QUrl>
#include <QUuid>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype wordBytes = 39; // in one encoded word, so that a subject's first line is within RFC 2047's 76 characters

/// Letters as they are, anything else as encoded words of RFC 2047.
QByteArray headerText(const QString &text)
{
    static const QRegularExpression plain(u"\\A[A-Za-z0-9 _-]{1,60}\\z"_s);
    if (plain.match(text).hasMatch())
        return text.toLatin1();
    QByteArray words, word;
    const auto endWord = [&] {
        words += (words.isEmpty() ? "=?UTF-8?B?" : "\r\n =?UTF-8?B?") + word.toBase64() + "?=";
        word.clear();
    };
    for (const char32_t character : text.toUcs4()) {
        const QByteArray bytes = QString::fromUcs4(&character, 1).toUtf8();
        if (word.size() + bytes.size() > wordBytes)
            endWord();
        word += bytes;
    }
    endWord();
    return words;
}

QByteArray mailbox(const std::string &address, const QString &name)
{
    const QByteArray inBrackets = '<' + QByteArray::fromStdString(address) + '>';
    return name.trimmed().isEmpty() ? inBrackets : headerText(name.trimmed()) + "\r\n " + inBrackets;
}

std::string withMailLineEnds(const QString &content)
{
    return content.toUtf8().replace("\r\n", "\n").replace("\n", "\r\n").toStdString();
}

} // namespace

Result<std::string> mailAddressOf(const QString &text)
{
    static const QRegularExpression localForm(u"\\A[\\p{L}\\p{M}\\p{N}!#$%&'*+/=?^_`{|}~.-]{1,64}\\z"_s);
    static const QRegularExpression domainForm(u"\\A[A-Za-z0-9.-]{1,253}\\z"_s);
    const qsizetype at = text.lastIndexOf(u'@');
    const QString local = text.left(std::max<qsizetype>(0, at));
    const QString domain = QString::fromLatin1(QUrl::toAce(text.mid(at + 1)));
    if (!localForm.match(local).hasMatch() || !domainForm.match(domain).hasMatch())
        return fail(ErrorCode::InvalidInput,
                    userText("smtp.invalidAddress", u"\"%1\": expected an e-mail address such as ada@example.org"_s, text.left(100)));
    return (local + u'@' + domain).toStdString();
}

QStringList addressesInList(QString list)
{
    static const QRegularExpression quotedOrComment(uR"re("(?:[^"\\]|\\.)*+"(?!@)|\([^()]*+\))re"_s),
        nameOrGroup(uR"((?:^|(?<=[,;\n]))[^,;@<\n]*[<:])"_s), separators(u"[,;\\s<>]+"_s);
    QStringList addresses = list.replace(quotedOrComment, u" "_s).remove(nameOrGroup).split(separators, Qt::SkipEmptyParts);
    addresses.removeDuplicates();
    return addresses;
}

Result<MailMessage> writeMail(const Mail &mail, const MailAddress &from, TimePoint sentAt)
{
    const auto sender = mailAddressOf(from.address);
    if (!sender)
        return tl::unexpected(sender.error());
    std::vector<MailAddress> people{mail.to};
    people.insert(people.end(), mail.others.begin(), mail.others.end());
    std::vector<std::string> receivers;
    QByteArray mailboxes;
    for (const MailAddress &each : people) {
        const auto receiver = mailAddressOf(each.address);
        if (!receiver)
            return tl::unexpected(receiver.error());
        mailboxes += (receivers.empty() ? "" : ",\r\n ") + mailbox(*receiver, each.name);
        receivers.push_back(*receiver);
    }
    const QString id = mail.id.isEmpty() ? QUuid::createUuid().toString(QUuid::WithoutBraces) : mail.id;
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(sentAt.time_since_epoch().count(), Qt::UTC);
    std::vector<std::string> head{"Date: " + time.toString(Qt::RFC2822Date).toStdString(),
                                  "From: " + mailbox(*sender, from.name).toStdString(),
                                  "To: " + mailboxes.toStdString(),
                                  "Subject: " + headerText(mail.subject).toStdString(),
                                  "Message-ID: <" + id.toStdString() + sender->substr(sender->rfind('@')) + '>',
                                  "Auto-Submitted: auto-generated"};
    std::string replyTo;
    for (const QString &each : mail.replyTo) {
        const auto address = mailAddressOf(each);
        if (!address)
            return tl::unexpected(address.error());
        replyTo += (replyTo.empty() ? "Reply-To: <" : ",\r\n <") + *address + '>';
    }
    if (!replyTo.empty())
        head.push_back(replyTo);
    return MailMessage{*sender,      std::move(receivers), std::move(head), withMailLineEnds(mail.text), withMailLineEnds(mail.html),
                       mail.picture, mail.document};
}

} // namespace mdash
