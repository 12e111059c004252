#include "features/identity/passwordresets/passwordresetsservice.h"

#include "base/try.h"
#include "platform/crypto/random.h"
#include "platform/mail/letter.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcPasswordResets, "mdash.passwordresets")

namespace {

constexpr std::size_t codeLength = 32;

QString hashOf(const QString &code)
{
    return QString::fromLatin1(sha256Hex(code.toUtf8()));
}

tl::unexpected<Error> badCode()
{
    return fail(ErrorCode::InvalidInput, userText("passwordReset.invalidCode", u"Invalid or expired reset password code"_s),
                u"password.code"_s);
}

Mail resetLetter(const User &user, const Language &language, const QString &rootUrl, const QString &link)
{
    const QString name = user.name.isEmpty() ? user.login : user.name;
    const QString choose = language.translate("Mail", "Choose a new password");
    return letter(
        {user.email, name}, choose,
        {{language.translate("Mail", "Hello %1,").arg(name)},
         {language.translate("Mail", "A password reset was requested for the user %1 at %2.").arg(user.login, rootUrl)},
         {choose, link},
         {language.translate(
             "Mail",
             "The link is valid for 20 minutes and can be used once. Resetting your password signs you out everywhere. If you did not request this, ignore this e-mail. Your password stays the same.")}},
        language.tag());
}

} // namespace

Result<void> PasswordResetsService::requireMail() const
{
    if (!m_mailer.isOn())
        return fail(ErrorCode::PreconditionFailed,
                    userText("passwordReset.smtpNotConfigured", u"SMTP not configured, check [smtp] in the configuration"_s),
                    u"mail.off"_s);
    return {};
}

Result<void> PasswordResetsService::admit(const QString &loginOrEmail, const std::string &address)
{
    TRY(requirePasswordResets(*m_policy.get(), ErrorCode::Unauthenticated));
    TRY(requireMail());
    return m_throttle.admitReset(loginOrEmail, address).and_then([](bool isAdmitted) -> Result<void> {
        if (!isAdmitted)
            return fail(ErrorCode::TooManyRequests,
                        userText("passwordReset.rateLimited", u"Too many e-mails were requested, try again in a few minutes"_s),
                        u"password.throttled"_s);
        return {};
    });
}

void PasswordResetsService::send(const QString &loginOrEmail)
{
    const auto user = m_users.findByIdentifier(loginOrEmail);
    const auto done = user.and_then(
        [this](const User &found) { return found.isDisabled || !found.external.methods.isEmpty() ? Result<void>() : mailCode(found); });
    if (!done && done.error().code != ErrorCode::NotFound)
        qCWarning(lcPasswordResets) << "password reset code not sent"
                                    << "reason" << done.error().detail;
}

Result<PasswordLink> PasswordResetsService::createLink(UserId userId)
{
    const QString code = QString::fromStdString(randomAlphanumeric(codeLength));
    TRY(m_store.insert(userId, hashOf(code)));
    return PasswordLink{m_rootUrl + u"user/password/reset?code="_s + code, hashOf(code)};
}

Result<void> PasswordResetsService::mailCode(const User &user)
{
    return createLink(user.id).map([&](const PasswordLink &link) {
        static_cast<void>(m_mailer.send(resetLetter(user, m_languages.of(user.orgId, user.id), m_rootUrl, link.url)));
    });
}

Result<void> PasswordResetsService::checkPassword(const Secret &password) const
{
    return m_users.checkPassword(password, userText("passwordReset.passwordTooShort", u"New password is too short"_s));
}

Result<void> PasswordResetsService::check(const QString &code)
{
    TRY(requirePasswordResets(*m_policy.get(), ErrorCode::Unauthenticated));
    return m_store.find(hashOf(code)).and_then([](const std::optional<UserId> &found) -> Result<void> {
        if (!found)
            return badCode();
        return {};
    });
}

Result<void> PasswordResetsService::reset(const QString &code, const QString &passwordHash)
{
    const auto userId = m_store.find(hashOf(code));
    if (!userId)
        return tl::unexpected(userId.error());
    const auto isDone = m_store.use(hashOf(code), passwordHash);
    if (!isDone)
        return tl::unexpected(isDone.error());
    if (!*userId || !*isDone)
        return badCode();
    return {};
}

} // namespace mdash
