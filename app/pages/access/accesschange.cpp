#include "pages/access/accesschange.h"

#include "pages/access/accesstexts.h"

#include <QJsonDocument>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

ApiCall callWithBody(const QByteArray &method, const QString &path, const QJsonObject &body)
{
    return ApiCall::submit(method, path, QJsonDocument(body).toJson(QJsonDocument::Compact).toStdString());
}

} // namespace

QString AccessChange::title() const
{
    return AccessTexts::tr("%1: %2").arg(about, what) + (warning && !warning->isEmpty() ? u". "_s + *warning : QString());
}

AccessChange AccessChange::urgent() const
{
    AccessChange change = *this;
    change.isUrgent = true;
    return change;
}

AccessChange AccessChange::undoneBy(AccessChange other) const
{
    AccessChange change = *this;
    change.inverse = [back = std::move(other)] { return back; };
    return change;
}

void runChangeSteps(ClusterClient &client, QObject *context, const std::shared_ptr<ChangeTicket> &ticket, AccessChange::Steps steps,
                    std::function<void(const StepsOutcome &)> done, bool hasChanged)
{
    for (; !steps.empty(); steps.pop_front()) {
        std::optional<WriteRequest> request = steps.front()();
        if (!request)
            continue;
        request->call.ticket = hasChanged ? std::make_shared<ChangeTicket>(ChangeTicket{ticket->title}) : ticket;
        const bool changes = hasChanged || !request->call.isRepeatable;
        return sendIdempotent(client, context, *request,
                              [&client, context, ticket, steps, done, hasChanged, changes](const Result<void> &result) {
                                  if (!result)
                                      return done({result, steps, hasChanged});
                                  runChangeSteps(client, context, ticket, {std::next(steps.begin()), steps.end()}, done, changes);
                              });
    }
    done({{}, {}, hasChanged});
}

AccessChange::Step stepOf(WriteRequest request)
{
    return [given = std::move(request)] { return given; };
}

WriteRequest updateRequest(const QByteArray &method, const QString &path, const QJsonObject &body)
{
    return {.call = callWithBody(method, path, body), .idempotency = WriteRequest::Idempotency::Idempotent};
}

WriteRequest removalRequest(const QByteArray &method, const QString &path, const QJsonObject &body)
{
    return {.call = callWithBody(method, path, body), .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat};
}

WriteRequest creationRequest(const QString &path, const QJsonObject &body, ExistenceCheck existenceCheck)
{
    return {.call = callWithBody("POST", path, body), .existenceCheck = std::move(existenceCheck)};
}

bool isEmailAddress(const QString &text)
{
    static const QRegularExpression form(QRegularExpression::anchoredPattern(uR"([^@\s,;<>]+@[^@\s,;<>.]+(\.[^@\s,;<>.]+)*)"_s));
    return text.contains(form);
}

QString queryValueOf(const QString &text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

QString newPasswordProblem(const QString &password)
{
    constexpr qsizetype shortest = 8;
    return password.toUcs4().size() < shortest ? AccessTexts::tr("Enter a password of at least %1 characters.").arg(shortest) : QString();
}

} // namespace mdash::console
