#include "shell/screenshot.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

Screenshot::Screenshot(MainWindow &window, ClusterClient &client, Page &page, QString file, std::function<void(const Result<void> &)> done)
    : QObject(&window), m_window(window), m_client(client), m_page(page), m_file(std::move(file)), m_done(std::move(done))
{
    connect(&client, &ClusterClient::stateChanged, this, &Screenshot::checkReady);
    connect(&page, &Page::progressChanged, this, &Screenshot::checkReady);
    QTimer::singleShot(20s, this, [this] {
        const QString problem = m_client.state().problem;
        end(fail(ErrorCode::Timeout, problem.isEmpty() ? tr("The page had no data after 20 s.") : problem));
    });
}

void Screenshot::checkReady()
{
    const ConnectionState &state = m_client.state();
    using Phase = ConnectionState::Phase;
    if (state.phase == Phase::CertificateNeeded && state.certificate)
        return end(fail(ErrorCode::Forbidden, tr("The certificate of %1 is not trusted (SHA-256 %2). Trust it in the window first.")
                                                  .arg(state.certificate->node.toString(), state.certificate->shown.fingerprint)));
    if (state.phase == Phase::SignInNeeded || (state.phase == Phase::Searching && !state.problem.isEmpty()))
        return end(fail(ErrorCode::Unavailable, state.problem.isEmpty() ? tr("Credentials are required. See --help.") : state.problem));
    if (m_page.progress() == Page::Progress::Failed)
        return end(tl::unexpected(m_page.error()));
    if (m_page.progress() == Page::Progress::Ready && !std::exchange(m_isOver, true)) {
        m_window.pageRegistry().createAll();
        QTimer::singleShot(50ms, this, &Screenshot::save); // let the layout adjust to the new data first
    }
}

void Screenshot::save()
{
    QCoreApplication::sendPostedEvents(); // on a busy machine, the timer fires before the tables have fitted their columns
    m_isOver = false;
    for (int depth = 0; depth < 10; ++depth) // each changed layout posts a request to its parent
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    if (m_window.grab().save(m_file, "PNG"))
        return end({});
    end(fail(ErrorCode::Internal, tr("%1 cannot be written.").arg(m_file)));
}

void Screenshot::end(const Result<void> &result)
{
    if (!std::exchange(m_isOver, true))
        m_done(result);
}

} // namespace mdash::console

#include "moc_screenshot.cpp"
