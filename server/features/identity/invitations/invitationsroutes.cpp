#include "features/identity/invitations/invitationsroutes.h"

#include "api/codec/bodyreader.h"
#include "api/warnings.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "features/identity/people/listrequest.h"
#include "features/identity/sessions/sessionauthenticator.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void write(JsonWriter &json, const Invitation &invitation, const QString &link)
{
    const NewInvitation &offer = invitation.offer;
    json.beginObject().member("id", invitation.id).member("orgId", offer.orgId.value).member("email", offer.email).member("name", offer.name);
    json.member("role", roleName(offer.role)).member("invitedByLogin", invitation.inviterLogin).member("invitedByEmail", invitation.inviterEmail);
    json.member("invitedByName", invitation.inviterName).member("code", invitation.code).member("status", "InvitePending");
    json.member("url", link).member("emailSent", invitation.mailedAt.has_value()).member("emailSentOn", formatTimestamp(invitation.mailedAt.value_or(0)));
    json.member("createdOn", formatTimestamp(invitation.createdAt)).endObject();
}

Result<Response> refusedInvitation(const Error &error)
{
    return tl::unexpected(error);
}

} // namespace

void InvitationsRoutes::declare(Router &router)
{
    const Access adds = Access::to("org.users:add");
    const Effect changes = Effect::writes({"invitation"});
    router.add({Method::Get, "/api/org/invites", adds, 1_KiB, handler(this, &InvitationsRoutes::list)});
    router.add({Method::Post, "/api/org/invites", adds,
                Effect::writes({"invitation", "userId"}).worded(userText("auditAction.invited", u"{actor} invited {name}"_s)), 16_KiB,
                [this](const Request &request, const Principal &caller) { return invite(request, caller); }});
    router.add({Method::Patch, "/api/org/invites/:code/revoke", adds,
                changes.worded(userText("auditAction.revoked", u"{actor} revoked {object}"_s)), 1_KiB,
                handler(this, &InvitationsRoutes::revoke)});
    router.add({Method::Delete, "/api/org/invites/:code/revoke", adds,
                changes.worded(userText("auditAction.revoked", u"{actor} revoked {object}"_s)), 1_KiB,
                handler(this, &InvitationsRoutes::revoke)});
    router.add({Method::Get, "/api/user/invite/:code", Access::everyone(), 1_KiB, handler(this, &InvitationsRoutes::find)});
    router.add({Method::Post, "/api/user/invite/complete", Access::everyone(),
                Effect::writes({"invitation", "id"}).worded(userText("auditAction.invitationAccepted", u"An invitation was accepted"_s)),
                16_KiB, [this](const Request &request, const Principal &caller) { return accept(request, caller); }});
}

Result<Response> InvitationsRoutes::list(const Request &request, const Principal &caller)
{
    return m_invitations.list(caller.orgId, listFilterOf(request)).map([this](const ListPage<Invitation> &found) {
        Response response = Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const Invitation &one : found.rows)
                write(json, one, m_mails.linkOf(one));
            json.endArray();
        }));
        response.header("X-Total-Count", std::to_string(found.total));
        return response;
    });
}

Reply InvitationsRoutes::invite(const Request &request, const Principal &caller)
{
    const auto document = request.json();
    if (!document)
        return refusedInvitation(document.error());
    BodyReader body(document->root());
    const QString loginOrEmail = body.requiredText("loginOrEmail"), name = body.text("name");
    const auto role = parseRole(body.text("role"));
    if (!role)
        body.refuse("role", userText("expected.orgRole", u"Viewer, Editor, Admin or None"_s));
    const bool sendsEmail = body.boolean("sendEmail");
    if (const auto readable = body.done(); !readable)
        return refusedInvitation(readable.error());
    if (sendsEmail && !m_mails.areSent())
        return refusedInvitation({ErrorCode::PreconditionFailed,
                                  userText("invitations.smtpNotConfigured",
                                           u"SMTP not configured, check [smtp] in the configuration, or share the link yourself"_s),
                                  u"mail.off"_s,
                                  {}});
    const auto outcome = m_invitations.invite(caller, loginOrEmail, name, *role);
    const auto organisation = m_organisations.find(caller.orgId);
    if (!outcome || !organisation)
        return refusedInvitation(!outcome ? outcome.error() : organisation.error());
    if (const auto *invitation = std::get_if<Invitation>(&*outcome)) {
        if (sendsEmail)
            return mail(*invitation, organisation->name);
        return Result<Response>(Response::message("Created invite for " + loginOrEmail.toStdString()));
    }
    const User &added = std::get<User>(*outcome);
    if (sendsEmail)
        m_mails.tellMember(added, organisation->name, caller.name.isEmpty() ? caller.login : caller.name);
    return Result<Response>(Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("message", u"Existing user %1 added to the organization"_s.arg(added.login));
        writeWarnings(json, membershipWarnings(added.external));
        json.member("userId", added.id.value).member("login", added.login).endObject();
    })));
}

/// The invitation stays if the mail server refuses: the list has its link.
Reply InvitationsRoutes::mail(const Invitation &invitation, const QString &organisation)
{
    return continueOn(m_worker, m_mails.invite(invitation, organisation), [this, invitation](const Result<void> &sent) -> Result<Response> {
        if (!sent)
            return tl::unexpected(
                Error{ErrorCode::BadGateway,
                      userText("invitations.notSent", u"The invitation was created but not sent: %1"_s, sent.error().detail),
                      sent.error().messageId,
                      {},
                      sent.error().reason});
        return m_invitations.noteMailed(invitation.code).map([&] { return Response::message("Sent invite to " + invitation.offer.email.toStdString()); });
    });
}

Result<Response> InvitationsRoutes::revoke(const Request &request, const Principal &caller)
{
    return m_invitations.revoke(caller.orgId, request.param("code")).map([] { return Response::message("Invite revoked"); });
}

Result<Response> InvitationsRoutes::find(const Request &request, const Principal &)
{
    const Invitation found = TRY(m_invitations.find(request.param("code")));
    const auto account = TRY(m_invitations.accountOf(found));
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("email", found.offer.email).member("name", found.offer.name).member("username", found.offer.email);
        json.member("invitedBy", found.inviterName.isEmpty() ? found.inviterLogin : found.inviterName);
        if (account)
            json.member("hasAccount", true);
        json.endObject();
    }));
}

/// The link starts no session and sets no password, because the inviter knows it too.
Result<Response> InvitationsRoutes::join(const Invitation &invitation, const User &account)
{
    TRY(m_invitations.join(invitation, account));
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("message", "Existing user added to the organization").member("id", account.id.value).endObject();
    }));
}

Reply InvitationsRoutes::accept(const Request &request, const Principal &)
{
    const auto document = request.json();
    if (!document)
        return refusedInvitation(document.error());
    BodyReader body(document->root());
    const QString code = body.text("inviteCode"), email = body.text("email");
    const UserProfile wanted{body.text("username"), email, body.text("name"), QString()};
    const Secret password = body.secret("password"), again = body.secret("confirmPassword");
    if (const auto readable = body.done(); !readable)
        return refusedInvitation(readable.error());
    const Invitation invitation = TRY(m_invitations.find(code));
    const auto account = TRY(m_invitations.accountOf(invitation));
    if (account)
        return join(invitation, *account);
    if (const auto deliverable = m_cookies.checkDeliverable(request); !deliverable)
        return refusedInvitation(deliverable.error());
    if (!again.isEmpty() && again.reveal() != password.reveal())
        return refusedInvitation({ErrorCode::InvalidInput, userText("users.passwordMismatch", u"Passwords do not match"_s), {}, {}});
    const UserProfile profile = TRY(m_invitations.checkSignUp(invitation, wanted, password));
    return continueOn(m_worker, m_hasher.hash(password),
                      [this, request, invitation, profile](const Result<QString> &hash) -> Result<Response> {
                          return hash.and_then([&](const QString &phc) { return m_invitations.accept(invitation, profile, phc); })
                              .and_then([&](const User &made) {
                                  m_mails.greet(made);
                                  return signIn(made, request);
                              });
                      });
}

Result<Response> InvitationsRoutes::signIn(const User &user, const Request &request)
{
    return m_sessions.begin(user.id, traitsOf(request)).map([&](const IssuedToken &token) {
        Response response = Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("message", "User created and logged in").member("id", user.id.value).endObject();
        }));
        for (std::string &cookie : m_cookies.write(token))
            response.header("Set-Cookie", std::move(cookie));
        return response;
    });
}

} // namespace mdash
