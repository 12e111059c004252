#include "platform/storage/backoff.h"

#include <QRandomGenerator>

#include <algorithm>
#include <random>

using namespace std::chrono_literals;

namespace mdash {
namespace {

std::minstd_rand &jitterGenerator()
{
    thread_local std::minstd_rand generator(QRandomGenerator::global()->generate());
    return generator;
}

} // namespace

std::chrono::milliseconds withJitter(std::chrono::milliseconds time, int percent)
{
    return time * std::uniform_int_distribution(100 - percent, 100 + percent)(jitterGenerator()) / 100;
}

void seedJitter(unsigned seed)
{
    jitterGenerator().seed(seed);
}

bool Backoff::mayTry() const
{
    return std::chrono::steady_clock::now() >= m_next;
}

void Backoff::failed()
{
    m_step = std::clamp(m_step * 2, 100ms, 2000ms);
    m_next = std::chrono::steady_clock::now() + std::chrono::milliseconds(QRandomGenerator::global()->bounded(static_cast<int>(m_step.count())));
}

} // namespace mdash
