#include "models/errortext.h"

#include "models/texts.h"

#include <QCoreApplication>
#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct ErrorTexts
{
    Q_DECLARE_TR_FUNCTIONS(ErrorTexts)
};

} // namespace

QString requestText(const RequestInfo &request)
{
    QStringList parts{request.node, request.endpoint, request.status > 0 ? QString::number(request.status) : QString(),
                      request.id.isEmpty() ? QString() : ErrorTexts::tr("request %1").arg(request.id)};
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

QString errorLocation(const Error &error)
{
    const auto request = requestOf(error);
    return request ? timeText(request->at) + u" · "_s + requestText(*request) : QString();
}

QString errorDetails(const Error &error)
{
    QStringList lines{withoutSecrets(error.detail)};
    const auto add = [&lines](const QString &title, const QString &value) {
        if (!value.isEmpty())
            lines.append(ErrorTexts::tr("%1: %2").arg(title, value));
    };
    if (const auto request = requestOf(error)) {
        add(ErrorTexts::tr("Time"), QDateTime::fromMSecsSinceEpoch(request->at, Qt::UTC).toString(Qt::ISODateWithMs));
        add(ErrorTexts::tr("Node"), request->node);
        add(ErrorTexts::tr("Endpoint"), request->endpoint);
        add(ErrorTexts::tr("HTTP status"), request->status > 0 ? QString::number(request->status) : QString());
        add(ErrorTexts::tr("Request ID"), request->id);
    }
    add(ErrorTexts::tr("Message ID"), error.messageId);
    add(ErrorTexts::tr("Console version"), QCoreApplication::applicationVersion());
    return lines.join(u'\n');
}

} // namespace mdash::console
