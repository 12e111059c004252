#include "features/identity/passwordresets/addressconfirmation.h"

#include "base/try.h"
#include "features/identity/people/usersstore.h"
#include "platform/crypto/random.h"
#include "platform/mail/letter.h"

#include <QDebug>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString hashOfConfirmationCode(const QString &code)
{
    return QString::fromLatin1(sha256Hex(code.toUtf8()));
}

Mail confirmationLetter(const User &user, const Language &language, const QString &rootUrl, const QString &link)
{
    const QString confirm = language.translate("Mail", "Confirm your e-mail address");
    const QString entered = language.translate("Mail", "This e-mail address was entered for an account at %1.");
    return letter({user.email, {}}, confirm,
                  {{language.translate("Mail", "Hello,")},
                   {entered.arg(rootUrl)},
                   {confirm, link},
                   {language.translate(
                       "Mail", "The link works only while you are signed in to that account. If it is not yours, ignore this e-mail.")}},
                  language.tag());
}

} // namespace

void AddressConfirmation::declare(Router &router)
{
    router.add({Method::Post, "/api/user/email/confirm", Access::user(), Effect::writes({"user", "id", "/api/user"}), 1_KiB,
                handler(this, &AddressConfirmation::confirm)});
}

void AddressConfirmation::mailLink(UserId userId)
{
    if (const auto sent = m_mailer.isOn() ? sendLink(userId) : Result<void>(); !sent)
        qWarning().noquote() << "the link that confirms an e-mail address was not sent:" << sent.error().detail;
}

Result<void> AddressConfirmation::sendLink(UserId userId)
{
    constexpr std::size_t length = 32;
    IdentifiersStore identifiers(m_database);
    const auto user = TRY(UsersStore(m_database).find(userId));
    const QStringList unconfirmed = TRY(identifiers.unconfirmedOf(userId));
    if (!user || !unconfirmed.contains(user->email.toLower()))
        return {};
    const bool isAdmitted = TRY(m_throttle.admitReset(u"address of "_s + user->uid, {}));
    if (!isAdmitted)
        return fail(ErrorCode::TooManyRequests, u"%1 has requested too many"_s.arg(user->login));
    const QString code = QString::fromStdString(randomAlphanumeric(length));
    TRY(identifiers.setCode(*user, hashOfConfirmationCode(code)));
    const Language language = m_languages.of(user->orgId, userId);
    static_cast<void>(m_mailer.send(confirmationLetter(*user, language, m_rootUrl, m_rootUrl + u"profile?confirm="_s + code)));
    return {};
}

Result<Response> AddressConfirmation::confirm(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    const QString hash = hashOfConfirmationCode(document.root().member("code").text());
    const bool isConfirmed = TRY(IdentifiersStore(m_database).confirmByCode(caller.userId, hash));
    if (!isConfirmed)
        return fail(ErrorCode::InvalidInput,
                    userText("users.invalidConfirmation",
                             u"This link is outdated, or is for another account. Save your profile to get a new one."_s));
    return Response::message("E-mail address confirmed");
}

} // namespace mdash
