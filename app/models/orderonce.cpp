#include "models/orderonce.h"

#include "models/offthread.h"

namespace mdash::console {
namespace {

class GuardedRun final : public QObject
{
public:
    GuardedRun(ClusterClient &client, QObject *context, GuardedOrder order, std::function<void(const Result<void> &)> done)
        : QObject(context), m_client(client), m_order(std::move(order)), m_done(std::move(done))
    {}

    void give()
    {
        ++m_tries;
        m_client.send(m_order.order, this, [this](const Result<ApiAnswer> &answer) {
            if (answer)
                return end({});
            // A repetition may be refused because the first try was stored after the look.
            if (isUnknown(answer.error()) || m_tries > 1)
                return look(answer.error());
            end(tl::unexpected(answer.error()));
        });
    }

private:
    static constexpr int mostTries = 4;

    static bool isUnknown(const Error &error)
    {
        return error.code == ErrorCode::Unavailable || error.code == ErrorCode::Timeout || error.code == ErrorCode::Internal;
    }
    void look(const Error &error)
    {
        m_client.send(m_order.look, this, [this, error](const Result<ApiAnswer> &stored) {
            if (!stored)
                return stored.error().code == ErrorCode::NotFound ? goOn(error) : end(tl::unexpected(error));
            offThread(
                this, [isDone = m_order.isDone, body = stored->body] { return isDone(body.toStdString()); },
                [this, error](bool isDone) { isDone ? end({}) : goOn(error); });
        });
    }
    void goOn(const Error &error)
    {
        if (!isUnknown(error) || m_tries == mostTries)
            return end(tl::unexpected(error));
        QTimer::singleShot(std::chrono::seconds(m_tries - 1), this, [this] { give(); });
    }
    void end(const Result<void> &result)
    {
        deleteLater();
        m_done(result);
    }

    ClusterClient &m_client;
    GuardedOrder m_order;
    std::function<void(const Result<void> &)> m_done;
    int m_tries = 0;
};

} // namespace

void orderOnce(ClusterClient &client, QObject *context, GuardedOrder order, std::function<void(const Result<void> &)> done)
{
    (new GuardedRun(client, context, std::move(order), std::move(done)))->give();
}

} // namespace mdash::console
