#include "runtime/movewatch.h"

#include "features/move/movestore.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

MoveWatch::MoveWatch(DatabaseOptions database, std::function<void(bool)> onPause, std::function<void()> onLeft)
    : m_database(std::move(database)), m_onPause(std::move(onPause)), m_onLeft(std::move(onLeft)), m_thread(1h, [this] { watch(); })
{}

void MoveWatch::watch()
{
    std::unique_ptr<Database> connection;
    for (; !m_isOver; std::this_thread::sleep_for(50ms)) {
        if (!connection && m_database.gate->isOpen())
            connection = Database::open(m_database).value_or(nullptr);
        const auto move = connection ? MoveStore(*connection).find() : fail(ErrorCode::Unavailable, {});
        if (!move) {
            std::this_thread::sleep_for(450ms);
            continue;
        }
        if (move->state == StoredMove::State::Left) {
            m_isOver = true;
            return m_onLeft();
        }
        const bool isCopying = move->state == StoredMove::State::Copying, isPausing = isCopying && move->report.isPausing;
        if (std::exchange(m_isPausing, isPausing) != isPausing)
            m_onPause(isPausing);
        if (!isCopying)
            return;
        if (move->isSilent)
            static_cast<void>(MoveStore(*connection).abandon(*move, u"the program that copied has said nothing for a minute"_s));
    }
}

} // namespace mdash
