#include "features/identity/sessions/signinaddresses.h"

#include <algorithm>

namespace mdash {

namespace {

constexpr std::size_t mostAddresses = 50, enough = 5;

} // namespace

void SignInAddresses::note(const std::string &address, bool isFromStrangeProxy)
{
    const std::lock_guard lock(m_mutex);
    m_last.push_back(isFromStrangeProxy ? address : std::string());
    if (m_last.size() > mostAddresses)
        m_last.pop_front();
}

std::string SignInAddresses::strangeProxy() const
{
    const std::lock_guard lock(m_mutex);
    if (m_last.size() < enough)
        return {};
    const std::string &newest = m_last.back();
    const auto alike = static_cast<std::size_t>(std::ranges::count(m_last, newest));
    return alike * 10 > m_last.size() * 9 ? newest : std::string();
}

} // namespace mdash
